/** What goes first under overload; doors and clients must agree on it (docs/operating/overload.md). */
export const Work = { followUp: 0, payment: 1, read: 2, bulk: 3 } as const;

export interface Priority {
  work: (typeof Work)[keyof typeof Work];
  /** What the lot is drawn from: the `Idempotency-Key`, else the id in the path. */
  mark: string;
}

export interface Level {
  /** The last that is admitted. */
  rank: number;
  ttlMs: number;
  /** Only this door is full. */
  ofDoor: boolean;
}

const LOTS = 128;

export function parseLevel(text: string | undefined): Level | undefined {
  const found = /^([0-4])\.(\d{1,3});ttl=(\d{1,2})(;door)?$/.exec(text ?? "");
  if (found === null || Number(found[2]) >= LOTS || Number(found[3]) > 60) return undefined;
  return { rank: Number(found[1]) * LOTS + Number(found[2]), ttlMs: Number(found[3]) * 1000, ofDoor: found[4] !== undefined };
}

export function rankOf({ work, mark }: Priority): number {
  return work * LOTS + Number(xxh64(Buffer.from(mark)) % BigInt(LOTS));
}

const P1 = 0x9e3779b185ebca87n;
const P2 = 0xc2b2ae3d27d4eb4fn;
const P3 = 0x165667b19e3779f9n;
const P4 = 0x85ebca77c2b2ae63n;
const P5 = 0x27d4eb2f165667c5n;
const cut = (value: bigint) => BigInt.asUintN(64, value);
const turn = (value: bigint, bits: bigint) => cut(value << bits) | (cut(value) >> (64n - bits));
const round = (sum: bigint, lane: bigint) => cut(turn(sum + lane * P2, 31n) * P1);

/** XXH64 with the seed 0, by its specification. Node has none. */
export function xxh64(bytes: Buffer): bigint {
  let at = 0;
  let hash = P5;
  if (bytes.length >= 32) {
    let sums = [P1 + P2, P2, 0n, -P1];
    for (; at + 32 <= bytes.length; at += 32) sums = sums.map((sum, i) => round(sum, bytes.readBigUInt64LE(at + 8 * i)));
    hash = [1n, 7n, 12n, 18n].reduce((total, bits, i) => total + turn(sums[i] ?? 0n, bits), 0n);
    for (const sum of sums) hash = cut((hash ^ round(0n, sum)) * P1 + P4);
  }
  hash += BigInt(bytes.length);
  for (; at + 8 <= bytes.length; at += 8) hash = turn(hash ^ round(0n, bytes.readBigUInt64LE(at)), 27n) * P1 + P4;
  for (; at + 4 <= bytes.length; at += 4) hash = turn(hash ^ (BigInt(bytes.readUInt32LE(at)) * P1), 23n) * P2 + P3;
  for (; at < bytes.length; at += 1) hash = turn(hash ^ (BigInt(bytes.readUInt8(at)) * P5), 11n) * P1;
  hash = cut(hash);
  hash = cut((hash ^ (hash >> 33n)) * P2);
  hash = cut((hash ^ (hash >> 29n)) * P3);
  return hash ^ (hash >> 32n);
}
