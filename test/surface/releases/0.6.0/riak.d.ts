export declare function startRiak(options?: RiakOptions): Promise<Riak>;
export interface Certificate {
	readonly cert: string;
	readonly key: string;
}
export interface Riak extends RiakFaults {
	readonly host: string;
	readonly pbPort: number;
	readonly httpPort: number;
	readonly nodes: readonly TestNode[];
	reset(): Promise<void>;
	readonly ca: string;
	certificate(user: string): Certificate;
	admin(...args: readonly string[]): Promise<string>;
	stop(): Promise<void>;
}
export interface RiakOptions {
	readonly nodes?: number;
	readonly folder?: string;
	readonly bucketTypes?: Readonly<Record<string, BucketProps>>;
	readonly javascript?: boolean;
	readonly timers?: "riak" | "laboratory";
	readonly ringSize?: number;
	readonly host?: string;
	readonly pbPort?: number;
	readonly httpPort?: number;
	readonly security?: SecurityOptions;
	readonly log?: Log;
}
export interface SecurityOptions {
	readonly users: Readonly<Record<string, UserOptions>>;
	readonly tls?: TlsIdentity;
}
export interface TestNode {
	readonly name: string;
	readonly host: string;
	readonly pbPort: number;
	readonly httpPort: number;
	kill(): Promise<void>;
	stop(): Promise<void>;
	start(): Promise<void>;
}
export interface UserOptions {
	readonly password?: string;
	readonly grants?: readonly string[];
}
interface ClusterStatus {
	readonly settled: boolean;
	readonly waitingFor: readonly string[];
	readonly nodes: readonly NodeStatus[];
}
interface DropOptions {
	readonly type?: string | undefined;
	readonly bucket?: string | undefined;
	readonly key?: string | undefined;
	readonly count?: number | undefined;
}
interface Log {
	write(level: LogLevel, event: string, fields?: Readonly<Record<string, unknown>>): void;
}
interface NodeStatus {
	readonly name: string;
	readonly state: "up" | "paused" | "unresponsive" | "down";
	readonly pid: number | null;
	readonly pb: string | null;
	readonly http: string | null;
	readonly membership: string | null;
	readonly partitions: number | null;
	readonly connectedNodes: readonly string[] | null;
	readonly partitionedFrom: readonly string[] | null;
	readonly blockedTo: readonly string[] | null;
	readonly lagMs: number | null;
	readonly responseDelayMs: number | null;
	readonly dropping: DropOptions | null;
	readonly droppedResponses: number | null;
	readonly hints: number | null;
	readonly transfers: number | null;
}
interface RiakFaults {
	partition(...groups: readonly (readonly number[])[]): void;
	partitionOneWay(from: readonly number[], to: readonly number[]): Promise<void>;
	lag(node: number, ms: number): void;
	delayResponses(nodes: NodeSelection, ms: number): Promise<void>;
	dropResponses(nodes: NodeSelection, options?: DropOptions): Promise<void>;
	heal(): Promise<void>;
	kill(node: number): Promise<void>;
	restart(node: number): Promise<void>;
	pause(node: number): Promise<void>;
	resume(node: number): Promise<void>;
	wipe(node: number): Promise<void>;
	status(): ClusterStatus;
}
interface TlsIdentity {
	readonly cert: string;
	readonly key: string;
	readonly ca: string;
}
type BucketProps = Readonly<Record<string, number | boolean | string>>;
type LogLevel = "debug" | "info" | "warn" | "error";
type NodeSelection = number | readonly number[] | "all";

export {};
