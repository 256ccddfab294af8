/** The messages and notes of applications, front ends, the index, the witness and the shard stores. */
import type { DynamoMessage, DynamoNote } from '../../dynamodb/model/messages.ts';
import type { Shard } from './erasure-code.ts';

/** The condition for a PUT to succeed: no object has this name, or the object hasn't changed since it was last seen. */
export type Condition = { readonly header: 'If-None-Match' } | { readonly header: 'If-Match'; readonly etag: string };

export type Request =
  | {
      readonly type: 'put';
      readonly serial: number;
      readonly key: string;
      readonly value: string;
      readonly condition: Condition | null;
    }
  /** The parts of an upload that arrived within one second: how many, and the size of each in MiB. */
  | ({ readonly type: 'upload-parts'; readonly serial: number; readonly key: string } & Parts)
  /** Combines all parts into an object. */
  | { readonly type: 'complete-upload'; readonly serial: number; readonly key: string; readonly value: string }
  | { readonly type: 'get'; readonly serial: number; readonly key: string }
  | { readonly type: 'list'; readonly serial: number };

export interface Parts {
  /** Part numbers begin at 1. */
  readonly first: number;
  readonly last: number;
  readonly partSize: number;
}

export type Status = 200 | 400 | 404 | 409 | 412 | 503;

/** An object's entry in the index. */
export interface Entry {
  readonly key: string;
  /** Computed from the content, so equal contents have equal ETags. */
  readonly etag: string;
  /** The name of its shards, which is new for each PUT. */
  readonly data: string;
  /** Orders the writes of a bucket. */
  readonly version: number;
}

export interface Response {
  readonly serial: number;
  readonly status: Status;
  readonly value: string | null;
  /** The object that was read or written; for a LIST, all objects. */
  readonly entries: readonly Entry[];
}

export type S3Message =
  | Request
  | ({ readonly type: 'response' } & Response)
  | { readonly type: 'store'; readonly data: string; readonly shard: Shard }
  | { readonly type: 'stored'; readonly data: string }
  | { readonly type: 'fetch'; readonly data: string }
  /** The shard is null if the store doesn't have it. */
  | { readonly type: 'shard'; readonly data: string; readonly shard: Shard | null }
  /** Makes stored shards the content of an object. `task` identifies the front end's task. */
  | {
      readonly type: 'commit';
      readonly task: string;
      readonly entry: Omit<Entry, 'version'>;
      readonly condition: Condition | null;
      readonly completesUpload: boolean;
    }
  | ({ readonly type: 'record-parts'; readonly task: string; readonly key: string } & Parts)
  | { readonly type: 'committed'; readonly task: string; readonly status: Status; readonly entries: readonly Entry[] }
  /** A null key asks for all keys. */
  | { readonly type: 'lookup'; readonly task: string; readonly key: string | null }
  | { readonly type: 'entries'; readonly task: string; readonly entries: readonly Entry[] }
  /** The index tells the witness about a write before it becomes visible. */
  | { readonly type: 'change'; readonly key: string; readonly version: number }
  | { readonly type: 'noted'; readonly key: string; readonly version: number }
  /** A front end asks the witness whether a cached entry is still the latest. */
  | { readonly type: 'check'; readonly task: string; readonly key: string; readonly version: number }
  | { readonly type: 'checked'; readonly task: string; readonly isLatest: boolean }
  /** The traffic of thousands of other applications, one second at a time. */
  | Extract<DynamoMessage, { readonly type: 'requests' | 'responses' }>;

export type S3Note =
  /** An application sends a request, or gets its answer. */
  | {
      readonly note: 'called';
      readonly serial: number;
      readonly request: string;
      readonly key: string;
      readonly value: string | null;
    }
  | {
      readonly note: 'answered';
      readonly serial: number;
      readonly request: string;
      readonly key: string;
      readonly status: Status;
      readonly value: string | null;
      readonly entries: readonly Entry[];
    }
  /** The application is told to retry. */
  | { readonly note: 'backs-off'; readonly serial: number; readonly status: Status }
  /** The index has a new entry, which is visible from now on. */
  | {
      readonly note: 'written';
      readonly key: string;
      readonly etag: string;
      readonly version: number;
      readonly condition: Condition | null;
    }
  /** A shard store has rebuilt a missing shard. */
  | { readonly note: 'repaired'; readonly data: string }
  /** One of the three writes that store a shard is done. */
  | { readonly note: 'on-disk'; readonly what: 'shard' | 'tree' | 'pointer'; readonly data: string }
  | Exclude<DynamoNote, { readonly note: 'burst-spent' | 'overloaded' }>;
