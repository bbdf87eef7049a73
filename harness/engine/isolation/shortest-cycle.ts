// Finds a shortest cycle in a directed graph with millions of edges. Tarjan's algorithm first finds the strongly connected
// components, which are the only places where a cycle can be, and breadth-first searches then look within those. Nothing
// here is recursive, because a cycle may be longer than the call stack allows.

/** A directed graph whose vertices are numbers from 0. Its edges are kept in typed arrays, as linked lists. */
export class LabelledGraph {
  vertexCount: number;
  edgeCount = 0;
  /** Four numbers for each edge: its source, its target, its label, and a link to the source's next edge. */
  edges: Int32Array;

  /** The graph grows if it gets more than `expectedEdges`, but that takes time. */
  constructor(vertexCount: number, expectedEdges: number) {
    this.vertexCount = vertexCount;
    this.edges = new Int32Array((expectedEdges + 1) * WIDTH);
  }

  /** Returns the first of the new vertices. */
  addVertices(count: number): number {
    this.vertexCount += count;
    return this.vertexCount - count;
  }

  /** `label` is any number above 0, and comes back if the edge is in the cycle. */
  addEdge(from: number, to: number, label: number): void {
    const at = this.edgeCount++ * WIDTH;
    if (at === this.edges.length) {
      const larger = new Int32Array(2 * at);
      larger.set(this.edges);
      this.edges = larger;
    }
    this.edges[at + FROM] = from;
    this.edges[at + TO] = to;
    this.edges[at + LABEL] = label;
  }

  /** Adds an edge that doesn't count for the length of a cycle. No cycle may consist of such edges alone. */
  addFreeEdge(from: number, to: number): void {
    this.addEdge(from, to, FREE);
  }
}

export interface CycleEdge {
  readonly from: number;
  readonly label: number;
}

/**
 * Returns the edges of a shortest cycle in their order, without the free ones. In a huge component whose cycles are all
 * long, proving that none is shorter would take quadratic time, so the search then settles for the shortest so far.
 */
export function shortestCycle(graph: LabelledGraph): readonly CycleEdge[] | undefined {
  const firstEdges = linkEdges(graph);
  const components = findComponents(graph, firstEdges);
  if (components === undefined) return undefined;
  const search = new CycleSearch(graph, firstEdges, components);
  const maxWork = MIN_WORK + WORK_PER_EDGE * graph.edgeCount;
  let best: readonly number[] | undefined;
  for (let start = 0; start < graph.vertexCount; start++) {
    if (components[start] === ALONE) continue;
    best = search.through(start, best?.length ?? Infinity) ?? best;
    if (best && (best.length <= 2 || search.work > maxWork)) break;
    // Every cycle through this vertex has been considered.
    components[start] = ALONE;
  }
  const { edges } = graph;
  return best?.map((at) => ({
    from: edges[at + FROM]!,
    label: edges[at + LABEL]!,
  }));
}

/** Chains the edges of each vertex together, and returns where each chain begins in `edges`. */
function linkEdges({ edges, edgeCount, vertexCount }: LabelledGraph): Int32Array {
  const firstEdges = new Int32Array(vertexCount).fill(NONE);
  for (let at = (edgeCount - 1) * WIDTH; at >= 0; at -= WIDTH) {
    edges[at + NEXT] = firstEdges[edges[at + FROM]!]!;
    firstEdges[edges[at + FROM]!] = at;
  }
  return firstEdges;
}

/** Gives each vertex the number of its component, or `ALONE` if it's in no cycle. Undefined if there's no cycle at all. */
function findComponents(
  { edges, vertexCount }: LabelledGraph,
  firstEdges: Int32Array,
): Int32Array | undefined {
  const components = new Int32Array(vertexCount).fill(OPEN);
  /** For each vertex: when it was first visited, from 1, and the earliest open vertex that it's known to reach. */
  const visitedAt = new Int32Array(vertexCount);
  const lowest = new Int32Array(vertexCount);
  const nextEdges = firstEdges.slice();
  const path: number[] = [];
  const open: number[] = [];
  let visits = 0;
  let hasCycle = false;
  const visit = (vertex: number) => {
    visitedAt[vertex] = lowest[vertex] = ++visits;
    path.push(vertex);
    open.push(vertex);
  };
  for (let root = 0; root < vertexCount; root++) {
    if (visitedAt[root] === 0) visit(root);
    while (path.length > 0) {
      const vertex = path[path.length - 1]!;
      const at = nextEdges[vertex]!;
      if (at !== NONE) {
        const to = edges[at + TO]!;
        // After a visit, the same edge is looked at again, to take over what its target reaches.
        if (visitedAt[to] === 0) visit(to);
        else nextEdges[vertex] = edges[at + NEXT]!;
        if (components[to] === OPEN) lowest[vertex] = Math.min(lowest[vertex]!, lowest[to]!);
        continue;
      }
      path.pop();
      if (lowest[vertex] !== visitedAt[vertex]) continue;
      const isAlone = open[open.length - 1] === vertex;
      hasCycle ||= !isAlone;
      while (components[vertex] === OPEN) components[open.pop()!] = isAlone ? ALONE : vertex;
    }
  }
  return hasCycle ? components : undefined;
}

/** Breadth-first searches that share their arrays, so that each only costs what it visits. */
class CycleSearch {
  /** The number of edges that all searches have looked at. */
  work = 0;
  readonly #edges: Int32Array;
  readonly #firstEdges: Int32Array;
  readonly #components: Int32Array;
  /** For each vertex: the start of the latest search that has reached it, and by which edge. */
  readonly #reachedFrom: Int32Array;
  readonly #reachedBy: Int32Array;

  constructor(
    { edges, vertexCount }: LabelledGraph,
    firstEdges: Int32Array,
    components: Int32Array,
  ) {
    this.#edges = edges;
    this.#firstEdges = firstEdges;
    this.#components = components;
    this.#reachedFrom = new Int32Array(vertexCount).fill(NONE);
    this.#reachedBy = new Int32Array(vertexCount);
  }

  /** The counting edges of a shortest cycle through `start`, if it has fewer than `shorterThan`. */
  through(start: number, shorterThan: number): readonly number[] | undefined {
    const edges = this.#edges;
    /** The edges at whose targets the paths of the current length end. */
    let arrivals: number[] = [];
    let longer: number[] = [];
    const leave = (vertex: number) => {
      for (let at = this.#firstEdges[vertex]!; at !== NONE; at = edges[at + NEXT]!, this.work++)
        if (this.#components[edges[at + TO]!] === this.#components[start])
          (edges[at + LABEL] === FREE ? arrivals : longer).push(at);
    };
    leave(start);
    for (let length = 0; length < shorterThan && arrivals.length + longer.length > 0; length++) {
      // Free edges join this list while it's being read.
      for (const at of arrivals) {
        const vertex = edges[at + TO]!;
        if (this.#reachedFrom[vertex] === start) continue;
        this.#reachedFrom[vertex] = start;
        this.#reachedBy[vertex] = at;
        if (vertex === start) return this.#pathTo(start);
        leave(vertex);
      }
      arrivals = longer;
      longer = [];
    }
    return undefined;
  }

  #pathTo(start: number): readonly number[] {
    const path: number[] = [];
    let vertex = start;
    do {
      const at = this.#reachedBy[vertex]!;
      if (this.#edges[at + LABEL] !== FREE) path.push(at);
      vertex = this.#edges[at + FROM]!;
    } while (vertex !== start);
    return path.reverse();
  }
}

// The places of an edge's numbers in `LabelledGraph.edges`.
const FROM = 0;
const TO = 1;
const LABEL = 2;
const NEXT = 3;
const WIDTH = 4;

const FREE = 0;
const NONE = -1;
const ALONE = -1;
const OPEN = -2;

/** The searches may look at this many edges. That's enough to be exact for some hundreds of transactions. */
const MIN_WORK = 10_000_000;
const WORK_PER_EDGE = 5;
