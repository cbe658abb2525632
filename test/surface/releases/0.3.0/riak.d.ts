export declare function startRiak(options?: RiakOptions): Promise<Riak>;
export interface Certificate {
	readonly cert: string;
	readonly key: string;
}
export interface Riak {
	readonly host: string;
	readonly pbPort: number;
	readonly httpPort: number;
	readonly nodes: readonly TestNode[];
	partition(...groups: readonly (readonly number[])[]): void;
	lag(node: number, ms: number): void;
	heal(): Promise<void>;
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
	start(): Promise<void>;
}
export interface UserOptions {
	readonly password?: string;
	readonly grants?: readonly string[];
}
interface Log {
	write(level: LogLevel, event: string, fields?: Readonly<Record<string, unknown>>): void;
}
interface TlsIdentity {
	readonly cert: string;
	readonly key: string;
	readonly ca: string;
}
type BucketProps = Readonly<Record<string, number | boolean | string>>;
type LogLevel = "debug" | "info" | "warn" | "error";

export {};
