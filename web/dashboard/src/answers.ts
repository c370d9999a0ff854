// The parts of the operator's routes that the screens name. Times are microseconds.

export type Value = string | number | boolean | null | Value[] | Facts;
export interface Facts { [name: string]: Value }

export interface Caller { key: "full" | "viewer" | "moderator"; name: string; node: number }

/** The answer to `?at=all`. A node that is silent has only its number and an error. */
export interface OfNodes<Answer> {
  nodes: (({ error?: undefined } & Answer | { error: { text: string } }) & { node: number })[];
}

export interface Status {
  version: string;
  uptime_ms: number;
  not_ready: string;
  /** An older node has none. */
  warnings?: string[];
  connections: number;
  store: { silent: true } | { silent: false; free_bytes: number };
}

export interface ClusterNode {
  node: number;
  address: string;
  zone: string;
  linked: boolean;
  round_trip_us: number;
  leaving: boolean;
  draining: boolean;
  leads: number;
  holds: number;
  shall_hold: number;
  /** A node that is unreachable or older has none. */
  health?: { ready: boolean; trouble: string; broken_links: number[] };
}

export interface Group {
  leader: number;
  wanted: number[];
  voters: number[];
  others: number[];
  files: { node: number; missing: number; lost: number }[];
}

export interface Cluster {
  asked: number;
  nobody: number;
  moving: number;
  preferred_zone: string;
  exposed: Record<string, number>;
  nodes: ClusterNode[];
  groups: Group[];
}

export interface Backup {
  time: number;
  target: string;
  bytes: number;
  uploaded: number;
  files: number;
  missing_files: number;
  took: number;
  verified: number;
}

export interface Incarnation {
  id: string;
  role: "original" | "copy" | "undecided" | "taking-over" | "successor";
  restored_from?: number;
  took_over?: number;
  failure?: string;
}

export interface Backups {
  /** An older node has none. */
  incarnation?: Incarnation;
  target?: string;
  every?: number;
  keep?: number;
  continuous?: boolean;
  shipped?: number;
  lag?: number;
  not_shipped?: string;
  backup_failed?: { time: number; text: string };
  verify_failed?: { time: number; text: string };
  backups: Backup[];
}

export interface BackupJob { state: string; verifies: boolean; target: string; read: number; uploaded: number }
