// The encodings of an evidence file: JSON, trees, signed notes, zip and timestamps.

import { createHash, createPrivateKey, createPublicKey, sign } from "node:crypto";
import { deflateRawSync } from "node:zlib";

export const join = (...parts) => Buffer.concat(parts.map((part) => Buffer.from(part)));
const hash = (...parts) => createHash("sha256").update(join(...parts)).digest();
export const digest = (bytes) => hash(bytes).toString("hex");
const sortMembers = (_, value) =>
  value?.constructor === Object ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value;
export const json = (value) => JSON.stringify(value, sortMembers);
export const toLines = (items) => items.map((item) => `${item}\n`).join("");
export const hashLeaf = (value) => hash([0], json(value));

export function findRoot(hashes) {
  if (hashes.length <= 1) return hashes[0] ?? hash();
  const half = 2 ** Math.floor(Math.log2(hashes.length - 1));
  return hash([1], findRoot(hashes.slice(0, half)), findRoot(hashes.slice(half)));
}

export function makeKey(name, seed) {
  const der = join(Buffer.from("302e020100300506032b657004220420", "hex"), hash(seed));
  const secret = createPrivateKey({ key: der, format: "der", type: "pkcs8" });
  const bytes = join([1], createPublicKey(secret).export({ format: "der", type: "spki" }).subarray(-32));
  const id = hash(name, "\n", bytes).subarray(0, 4);
  const signLine = (text) => `— ${name} ${join(id, sign(null, Buffer.from(text), secret)).toString("base64")}\n`;
  return { text: `${name}+${id.toString("hex")}+${bytes.toString("base64")}`, signLine, sign: (text) => `${text}\n${signLine(text)}` };
}

function findCrc(bytes) {
  let crc = ~0;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc >>> 0;
}

const u16 = (number) => Buffer.from([number & 255, (number >>> 8) & 255]);
const u32 = (number) => join(u16(number), u16(number >>> 16));

export function zip(entries) {
  let [body, directory] = [join(), join()];
  for (const [name, content] of entries) {
    const [bytes, packed] = [Buffer.from(content), deflateRawSync(content)];
    const sizes = [findCrc(bytes), packed.length, bytes.length].map(u32);
    const common = join(u16(20), u16(0), u16(8), u32(0x210000), ...sizes, u16(name.length), u16(0));
    directory = join(directory, "PK\x01\x02", u16(20), common, Buffer.alloc(10), u32(body.length), name);
    body = join(body, "PK\x03\x04", common, name, packed);
  }
  const count = u16(entries.length);
  return join(body, directory, "PK\x05\x06", u32(0), count, count, u32(directory.length), u32(body.length), u16(0));
}

/** A `TimeStampResp` without a signer, which the verifiers do not read. */
export function makeStamp(text) {
  const der = (tag, ...parts) => {
    const body = join(...parts);
    return join([tag], body.length < 128 ? [body.length] : [0x81, body.length], body);
  };
  const oid = (hex) => der(6, Buffer.from(hex, "hex"));
  const algorithm = der(0x30, oid("608648016503040201"), der(5));
  const imprint = der(0x30, algorithm, der(4, hash(text)));
  const info = der(0x30, der(2, [1]), oid("2a030401"), imprint, der(2, [7]), der(0x18, "20270601040000Z"));
  const content = der(0x30, oid("2a864886f70d0109100104"), der(0xa0, der(4, info)));
  const signedData = der(0x30, der(2, [3]), der(0x31, algorithm), content, der(0x31));
  return der(0x30, der(0x30, der(2, [0])), der(0x30, oid("2a864886f70d010702"), der(0xa0, signedData)));
}
