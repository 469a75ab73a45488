/**
 * Demand analysis. It follows each demand backwards, through variables, members and imports, to the
 * expression that makes the value. The parts that it passes are in use. Wherever it cannot follow a
 * value, such as into a function's argument, the whole value is in use.
 */
import type { AnyNode, Function as FunctionNode, Identifier } from 'acorn';
import { assert } from '../../../../sim-core/base/assert.ts';
import { MAIN } from '../../../../sim-core/spec/protocol-source.ts';
import { ANY, descend, EXISTS, FROZEN, isIdle, isMutation, prefix, WHOLE } from './demand.ts';
import { isMutator, withReceiver, type Demand } from './demand.ts';
import { needExports, needImport } from './exports.ts';
import { Footprint } from './footprint.ts';
import { listOperands, listPassedOn } from './operands.ts';
import type { Project } from '../../../../sim-core/authoring/source/usage/project.ts';
import {
  toName,
  type SourceFile,
} from '../../../../sim-core/authoring/source/usage/source-file.ts';
import {
  findRefusedBody,
  isAccessor,
  listMembers,
} from '../../../../sim-core/authoring/source/usage/syntax.ts';
import {
  findFunction,
  findThisOwner,
  isFresh,
  isPrimitive,
  isStoredIterator,
  selectMembers,
} from './values.ts';
import {
  getKey,
  type Source,
  type Variable,
} from '../../../../sim-core/authoring/source/usage/variables.ts';

/** Aliases in a cycle would make paths grow and branch without end. */
const MAX_PATH = 16;
const MAX_DEMANDS_PER_NODE = 10_000;

/** The value of `this`: a known object, an object under construction, or any object. */
type Receiver = AnyNode | 'new' | 'unknown';

interface Self {
  readonly demands: Demand[];
  readonly receivers: Set<Receiver>;
}

/** Finds everything that the code may need, whenever it runs. */
export class Usage {
  /** The parts in use, with the specifiers, declared names and calls of `require` in use. */
  readonly kept = new Set<AnyNode>();
  readonly footprint = new Footprint();
  readonly project: Project;
  /** The number of demands that it has followed. */
  steps = 0;
  readonly #queue: [AnyNode, Demand][] = [];
  readonly #seen = new Map<AnyNode, Set<string>>();
  readonly #evaluated = new Set<AnyNode>();
  readonly #selves = new Map<AnyNode, Self>();
  readonly #ids = new Map<AnyNode, number>();
  readonly #unread: ReadonlySet<AnyNode>;

  /** @param unread the members, values and bodies that no demand is to reach */
  constructor(project: Project, unread: ReadonlySet<AnyNode> = new Set()) {
    this.project = project;
    this.#unread = unread;
  }

  need(node: AnyNode, demand: Demand): void {
    const { path, mode, receiver, except } = demand;
    // An unread element of an array is a part, and still runs if it stays for its effect.
    if (this.#unread.has(node) && this.project.getPlace(node).part !== node) return;
    if (path.length > MAX_PATH) return this.need(node, prefix(path.slice(0, MAX_PATH), WHOLE));
    if (receiver && !this.#ids.has(receiver)) this.#ids.set(receiver, this.#ids.size);
    const id = receiver ? this.#ids.get(receiver) : receiver;
    const isPlain = demand === WHOLE || demand === EXISTS;
    const key = isPlain ? mode : `${mode} ${id} ${path.length} ${path.join('\0')} ${except}`;
    const seen = this.#seen.get(node) ?? new Set<string>();
    if (seen.has(key)) return;
    if (seen.size > MAX_DEMANDS_PER_NODE && !isPlain) {
      this.needUnknown(demand);
      return this.need(node, WHOLE);
    }
    this.#seen.set(node, seen.add(key));
    this.#queue.push([node, demand]);
  }

  /** Needs all of the protocol's own file, which stays as it was typed. */
  needMain(): void {
    const main = this.project.files.get(MAIN);
    assert(main !== undefined, 'a project has a main file');
    for (const part of [...main.program.body, ...main.activeParts]) {
      this.keep(part);
      const inner = 'declaration' in part ? part.declaration : part;
      if (inner?.type !== 'VariableDeclaration') continue;
      for (const declarator of inner.declarations) this.keep(declarator);
    }
    this.need(main.program, prefix(['default'], WHOLE));
  }

  /** Follows all demands so far. Returns false if that takes the steps beyond the limit. */
  finish(maxSteps = Infinity): boolean {
    for (let next = this.#queue.pop(); next; next = this.#queue.pop()) {
      if (++this.steps > maxSteps) return false;
      this.#follow(...next);
    }
    return true;
  }

  /** Keeps the node, and the parts around it. */
  keep(node: AnyNode): void {
    if (this.kept.has(node) || node.type === 'Program') return;
    this.kept.add(node);
    const { part, parent } = this.project.getPlace(node);
    if (part === node) this.runPart(part);
    this.keep(part === node ? this.project.getPlace(parent).part : part);
  }

  /** Uses what the part needs in order to run, even if nothing reads its value. */
  protected runPart(part: AnyNode): void {
    const { file, parent } = this.project.getPlace(part);
    const exported = file.commonJs.get(part)?.value;
    const inner = exported ?? ('declaration' in part ? part.declaration : part);
    if (!inner || /^(?:Variable|Import|ExportAll)Declaration$/.test(inner.type)) return;
    if ('key' in inner) {
      if (getKey(inner) === null) this.need(inner.key, WHOLE);
      if (inner.value) this.need(inner.value, EXISTS);
    } else if (inner.type === 'SpreadElement' && parent.type === 'ObjectExpression') {
      this.need(inner.argument, EXISTS);
    } else this.need(inner, EXISTS);
  }

  /** Uses the operands of a statement, or of an expression whose value cannot be followed. */
  protected evaluate(node: AnyNode, _demand: Demand): void {
    if (this.#evaluated.has(node)) return;
    this.#evaluated.add(node);
    const { file, parent } = this.project.getPlace(node);
    if (node.type === 'ThrowStatement') this.footprint.throws.push(node);
    // A property of a pattern reads its key from a value that may not be known.
    if (node.type === 'Property' && parent.type === 'ObjectPattern')
      this.readKey(getKey(node) ?? ANY);
    if (node.type === 'ReturnStatement' && node.argument && this.#isInConstructor(node))
      this.footprint.changes = 'all';
    if (/^(?:ArrayPattern|SpreadElement|ForOfStatement|YieldExpression)$/.test(node.type))
      this.footprint.hasUnknownCalls = true;
    const operands = listOperands(node, file);
    const skipped = findRefusedBody(node);
    for (const [operand, demand] of operands) if (operand !== skipped) this.need(operand, demand);
  }

  /** A constructor that returns a value may give `new` an older object. */
  #isInConstructor(node: AnyNode): boolean {
    const { getPlace } = this.project;
    const { parent } = getPlace(findFunction(node, getPlace));
    return parent.type === 'MethodDefinition' && parent.kind === 'constructor';
  }

  protected needMethod(method: AnyNode, _key: string): void {
    this.need(method, WHOLE);
  }

  /** Is told of each key that the code reads. */
  protected readKey(_key: string): void {}

  /** Ends a demand at a value that is not known, and may be any that has escaped. */
  needUnknown(demand: Demand): void {
    if (isMutation(demand)) this.footprint.changes = 'all';
    this.#callUnknown(demand);
  }

  /** An unknown function may use all of its `this`, unless that is an ES module. */
  #callUnknown({ mode, receiver }: Demand): void {
    if (mode === 'call' || mode === 'new') this.footprint.hasUnknownCalls = true;
    if (!receiver) return;
    const { program, exports } = this.project.getPlace(receiver).file;
    if (receiver !== program || exports.size === 0) this.need(receiver, WHOLE);
  }

  #follow(node: AnyNode, demand: Demand): void {
    const { file } = this.project.getPlace(node);
    const passedOn = listPassedOn(node, demand, file);
    const specifier = file.requires.get(node);
    for (const key of demand.path) this.readKey(key);
    if (passedOn !== null) {
      for (const operand of passedOn) this.need(...operand);
    } else if (specifier !== undefined) {
      this.keep(node);
      needImport(this, file.imports.get(specifier) ?? null, demand, 'require');
    } else if (node.type === 'MemberExpression') {
      const key = getKey(node);
      if (key === null) this.need(node.property, WHOLE);
      this.need(node.object, prefix([key ?? ANY], demand));
    } else if (node.type === 'Program') needExports(this, file, demand);
    else if (node.type === 'Identifier') this.#needIdentifier(node, demand, file);
    else if (node.type === 'ThisExpression') this.#needThis(node, demand);
    else if (node.type === 'Super') this.#needSuper(node, demand);
    else if (node.type === 'MetaProperty') this.#needNewTarget(demand);
    else if ('params' in node) this.#needFunction(node, demand);
    else if (/^Class[DE]/.test(node.type)) this.#needLiteral(node, demand);
    else if (/Expression$|Literal$/.test(node.type)) this.#needExpression(node, demand);
    else this.evaluate(node, demand);
  }

  #needExpression(node: AnyNode, demand: Demand): void {
    const place = this.project.getPlace(node);
    const { file, isOuter } = place;
    if (isOuter && /^(?:Object|Array)/.test(node.type)) return this.#needLiteral(node, demand);
    const isConstant = isPrimitive(node, file);
    this.evaluate(node, isConstant ? EXISTS : demand);
    if (isOuter) this.footprint.addData(node, isConstant ? EXISTS : demand);
    if (isOuter && !isIdle(demand) && isStoredIterator(node, place))
      this.footprint.writes.add(node);
    if (isConstant || (isFresh(node, this.project) && demand.path.length === 1))
      this.#callUnknown(demand);
    else this.needUnknown(demand);
  }

  #needIdentifier(node: Identifier, demand: Demand, file: SourceFile): void {
    const reference = file.variables.references.get(node);
    if (reference === undefined) return;
    if (reference.variable === null) return this.#needGlobal(node.name, demand, file);
    const isBound = demand.path.at(-1) === 'bind' && isMutator(demand.path.at(-2) ?? '');
    if (isBound || (reference.isCaptured && isMutation(demand))) this.footprint.changeInstances();
    const isAssignment = demand.mode === 'write' && demand.path.length === 0;
    if (isAssignment && !reference.variable.owner) this.footprint.writes.add(reference.variable);
    this.needVariable(reference.variable, isAssignment ? EXISTS : demand);
  }

  #needGlobal(name: string, demand: Demand, file: SourceFile): void {
    const [key = ANY, ...rest] = demand.path;
    if (name === 'exports') return this.need(file.program, demand);
    if (name === 'module' && key === 'exports') {
      if (demand.mode === 'write' && rest.length === 0) this.footprint.writes.add(file.program);
      else this.need(file.program, { ...demand, path: rest });
    } else if (name === 'module') {
      if (key === ANY && demand.mode !== 'exists') this.need(file.program, WHOLE);
    } else if (name === 'eval') {
      for (const variable of file.variables.top.values()) this.needVariable(variable, WHOLE);
      for (const one of file.variables.references.keys()) this.need(one, WHOLE);
      this.footprint.changes = 'all';
    } else if (name === 'arguments') this.needUnknown(demand);
    else {
      this.footprint.addGlobal(name, demand);
      if (name === 'Reflect') this.readKey(ANY);
      if (demand.receiver) this.#callUnknown(demand);
    }
  }

  needVariable(variable: Variable, demand: Demand): void {
    if (variable.owner === null) this.footprint.reads.add(variable);
    if (variable.isAssigned || variable.sources.length === 0) this.needUnknown(demand);
    for (const source of variable.sources) this.#needSource(source, demand);
  }

  #needSource({ declaration, name, keys, except, hasDefault }: Source, demand: Demand): void {
    this.keep(name);
    if (declaration.type === 'VariableDeclarator') {
      if (keys === null || hasDefault) {
        this.needUnknown(demand);
        this.need(declaration, EXISTS);
      }
      if (keys === null || !declaration.init) return;
      const isRest = except !== undefined && demand.path.length === 0;
      const own = isRest ? { ...demand, except: [...except, ...(demand.except ?? [])] } : demand;
      this.need(declaration.init, prefix(keys, own));
    } else if (declaration.type.startsWith('Import')) {
      const { file, part } = this.project.getPlace(declaration);
      const key = 'imported' in declaration ? toName(declaration.imported) : 'default';
      const path = declaration.type === 'ImportNamespaceSpecifier' ? [] : [key];
      needImport(this, file.getImported(part), prefix(path, demand), 'import');
    } else this.need(declaration, demand);
  }

  #needFunction(node: AnyNode & FunctionNode, demand: Demand): void {
    const { path, mode, receiver } = demand;
    const isDirect = path.length === 0 && (mode === 'call' || mode === 'new');
    this.evaluate(node, demand);
    const { isOuter, parent } = this.project.getPlace(node);
    if (isOuter && parent.type !== 'MethodDefinition') this.footprint.addFunction(node, demand);
    const isMethodAdded = mode === 'write' && path.length === 2 && path[0] === 'prototype';
    if (path.length > 1 && !isMethodAdded) this.needUnknown(demand);
    if (mode === 'exists' || mode === 'write') return;
    // A static method has the function as its `this`, and a prototype has it as its constructor.
    // With `new`, a bound function uses the prototype.
    if (path.length > 0 && !/^(?:call|apply|name|length)$/.test(path[0] ?? '')) {
      if (mode !== 'whole' || path[0] === 'prototype') this.need(node, WHOLE);
      this.#callUnknown(demand);
    }
    if (node.generator) this.footprint.changeInstances();
    if (mode === 'whole') this.footprint.hasCallbacks = true;
    const self = !isDirect ? 'unknown' : mode === 'new' ? 'new' : receiver;
    const { demands, receivers } = this.#getSelf(node);
    if (!self || receivers.has(self)) return;
    receivers.add(self);
    for (const one of demands) this.#needReceiver(self, one, node);
  }

  #getSelf(owner: AnyNode): Self {
    const self = this.#selves.get(owner) ?? { demands: [], receivers: new Set() };
    this.#selves.set(owner, self);
    return self;
  }

  /** The inherited member is not known. The class itself asks for the inherited constructor. */
  #needSuper(node: AnyNode, demand: Demand): void {
    this.#needThis(node, WHOLE);
    if (demand.path.length > 0) this.needUnknown(demand);
  }

  #needNewTarget(demand: Demand): void {
    this.readKey('constructor');
    this.needUnknown(demand);
  }

  #needThis(node: AnyNode, demand: Demand): void {
    const { getPlace } = this.project;
    const owner = findThisOwner(node, getPlace);
    // An arrow function can change its object long after the constructor has returned.
    if (isMutation(demand) && findFunction(node, getPlace).type === 'ArrowFunctionExpression')
      this.footprint.changeInstances();
    if (owner.type === 'Program') return this.need(owner, demand);
    if (owner.type === 'StaticBlock' || ('static' in owner && owner.static))
      return this.need(getPlace(getPlace(owner).parent).parent, demand);
    if (owner.type === 'PropertyDefinition') return this.#needReceiver('new', demand, owner);
    const { demands, receivers } = this.#getSelf(owner);
    demands.push(demand);
    for (const receiver of receivers) this.#needReceiver(receiver, demand, owner);
  }

  #needReceiver(receiver: Receiver, demand: Demand, owner: AnyNode): void {
    if (typeof receiver !== 'string') return this.need(receiver, demand);
    const isOwnField = demand.mode === 'write' && demand.path.length === 1;
    const isInClass = this.project.getPlace(owner).parent.type === 'MethodDefinition';
    if (isOwnField && receiver === 'new') return;
    if (isOwnField && isInClass) this.footprint.changeInstances();
    else this.needUnknown(demand);
  }

  /** An object literal or an array literal outside all functions, or a class. */
  #needLiteral(node: AnyNode, demand: Demand): void {
    const { file, isOuter } = this.project.getPlace(node);
    const [key] = demand.path;
    if ('superClass' in node && node.superClass)
      this.need(node.superClass, key === undefined ? demand : EXISTS);
    if (isOuter) this.footprint.addLiteral(node, demand);
    if (file.isMain || !isOuter) this.need(node, WHOLE);
    if (key === FROZEN || isIdle(demand)) return;
    if (key === undefined) {
      // A getter may read the members that a copy goes without.
      const except = listMembers(node).some(isAccessor) ? [] : demand.except;
      for (const one of listMembers(node))
        if (!except?.includes(getKey(one) ?? ANY)) this.#needWholeMember(one, node, except);
      return;
    }
    const isCall = demand.mode === 'call' && demand.path.length === 1;
    const members = key === ANY ? null : selectMembers(node, key, isCall);
    if (members === null) this.need(node, WHOLE);
    const isInherited = members === null && key !== ANY;
    if ((isInherited && !isCall) || this.project.isAssigned(key)) {
      if (demand.path.length > 1 || isCall) this.needUnknown(withReceiver(demand, node));
    } else if (isInherited) this.#callUnknown(demand);
    for (const member of members ?? (key === ANY ? listMembers(node) : []))
      this.#needMember(member, node, demand);
  }

  #needWholeMember(member: AnyNode, object: AnyNode, except: Demand['except']): void {
    if (this.#unread.has(member)) return;
    this.keep(member);
    if (member.type === 'SpreadElement') {
      const isCopied = object.type === 'ObjectExpression';
      return this.need(member.argument, isCopied && except ? { ...WHOLE, except } : WHOLE);
    }
    if (!('key' in member)) return this.need(member, WHOLE);
    if (getKey(member) === null) this.need(member.key, WHOLE);
    if (member.type !== 'MethodDefinition') {
      // A copy of the object calls its getters.
      if (isAccessor(member)) this.footprint.hasUnknownCalls = true;
      if (member.value) this.need(member.value, WHOLE);
    } else if (member.kind === 'constructor') this.need(member.value, { path: [], mode: 'new' });
    else this.needMethod(member.value, getKey(member) ?? ANY);
  }

  #needMember(member: AnyNode, object: AnyNode, demand: Demand): void {
    if (this.#unread.has(member)) return;
    this.keep(member);
    if (member.type === 'SpreadElement') {
      const isOwnWrite = demand.mode === 'write' && demand.path.length === 1;
      if (!isOwnWrite) this.need(member.argument, withReceiver(demand, object));
    } else if (!('key' in member)) this.need(member, descend(demand, object));
    else if (member.value && isAccessor(member)) {
      this.need(member.value, { path: [], mode: 'call', receiver: object });
      if (demand.path.length > 1 || demand.mode === 'call')
        this.needUnknown(withReceiver(demand, object));
    } else if (member.value) this.need(member.value, descend(demand, object));
  }
}
