// @ts-check
// Decodes a piece of the program. The Go package site/pack encodes it, and explains the patterns. The build makes this
// file a part of the service worker, which checks the hash of each result.
//
// A piece is the lengths of its streams as 32-bit numbers, and then the streams. Each byte of the main stream is a
// token or stands for itself. Tokens take LEB128 numbers from the streams.

const tokens = {
  raw: 0xe0, // a length, and as many bytes
  dispatch: 0xe1, // a function's blocks and their table
  nextBlock: 0xe2, // the end of one of those blocks
  call: 0xe3,
  jump: 0xe4,
  address: 0xe5, // a large constant
  enter: 0xe6, // the creation of the stack frame
  leave: 0xe7, // its removal, and the return
  slot: 0xe8, // an offset in the frame; there is one token for each of slotForms
  word: 0xec, // 32 bits of data; there is one token for each series
}
const seriesCount = 8, streamCount = 4 + seriesCount

const slotForms = [
  {before: '\x20\x01\x41', signed: true, after: '\x6a'},
  {before: '\x20\x01\xad\x42', signed: true, after: '\x7c'},
  {before: '\x20\x01\x29\x03', signed: false, after: ''},
  {before: '\x37\x03', signed: false, after: ''},
]

/** A Cursor reads or writes an array. It throws at the end, so damaged input cannot cause an endless loop. */
class Cursor {
  at = 0

  /** @param {Uint8Array} array */
  constructor(array) { this.array = array }

  /** @param {number} length */
  advance(length) {
    if (this.at + length > this.array.length) throw new RangeError('a piece of the program is damaged')
    return (this.at += length) - length
  }

  /** @param {number} length */
  take(length) { return this.array.subarray(this.advance(length), this.at) }

  number() {
    for (let value = 0, scale = 1; ; scale *= 128) {
      const byte = this.array[this.advance(1)]
      value += (byte & 127) * scale
      if (byte < 128) return value
    }
  }

  difference() {
    const zigzag = this.number()
    return zigzag % 2 ? -(zigzag + 1) / 2 : zigzag / 2
  }

  /** @param {number} byte */
  put(byte) { this.array[this.advance(1)] = byte }

  /** @param {string} text */
  putText(text) {
    for (let i = 0, at = this.advance(text.length); i < text.length; i++) this.array[at + i] = text.charCodeAt(i)
    return this
  }

  /** @param {number} value not negative */
  putNumber(value, signed = false) {
    for (; value >= (signed ? 64 : 128); value = Math.floor(value / 128)) this.put(value & 127 | 128)
    this.put(value)
    return this
  }
}

class Unpacker {
  functionID = 0
  /** The first program counter of each block of the current function, and one past the last. */
  starts = [0]
  block = 0
  frameBytes = 0
  lastSlot = 0
  lastWords = new Uint32Array(seriesCount)

  /**
   * @param {Uint8Array} packed
   * @param {Uint8Array} content receives the result
   */
  constructor(packed, content) {
    const input = new Cursor(packed), lengths = new Uint32Array(input.take(4 * streamCount).slice().buffer)
    const streams = Array.from(lengths, length => new Cursor(input.take(length)))
    this.main = streams[0]
    this.blocks = streams[1]
    this.jumps = streams[2]
    this.slots = streams[3]
    this.words = streams.slice(4)
    this.out = new Cursor(content)
  }

  run() {
    const {main, out} = this
    while (main.at < main.array.length) {
      const byte = main.array[main.at++]
      if (byte < tokens.raw || byte >= tokens.word + seriesCount) out.put(byte)
      else if (byte >= tokens.word) this.word(byte - tokens.word)
      else if (byte >= tokens.slot) this.slot(slotForms[byte - tokens.slot])
      else this.expand(byte)
    }
  }

  /** @param {number} token */
  expand(token) {
    const {main, out, starts, block} = this, openBlocks = starts.length - 1 - block
    switch (token) {
      case tokens.raw: {
        const length = main.number()
        return length === 1 ? out.put(main.array[main.advance(1)]) : out.take(length).set(main.take(length))
      }
      case tokens.dispatch:
        return this.dispatch()
      case tokens.nextBlock:
        this.block++
        return out.put(0x0b)
      case tokens.call: {
        const returnAddress = this.functionID * 65536 + starts[block] + main.difference()
        const depth = openBlocks + main.difference(), callee = main.number() - 1
        out.putText('\x20\x01\x41\x08\x6b\x22\x01\x24\x00\x20\x01\x42').putNumber(returnAddress, true)
        if (callee < 0) out.putText('\x37\x03\x00\x42\x10\x88\xa7\x21\x00\x41\x00\x20\x00\x11\x00\x00')
        else out.putText('\x37\x03\x00\x41\x00\x10').putNumber(callee, true)
        return out.putText('\x23\x00\x21\x01\x0d').putNumber(depth)
      }
      case tokens.jump:
        out.putText('\x41').putNumber(starts[block + this.jumps.difference()] + this.jumps.number(), true)
        return out.putText('\x21\x00\x0c').putNumber(openBlocks + main.difference())
      case tokens.address:
        return out.putText('\x42').putNumber(main.number(), true)
      case tokens.enter:
        this.frameBytes = this.blocks.number()
        return out.putText('\x20\x01\x41').putNumber(this.frameBytes, true).putText('\x6b\x22\x01\x24\x00')
      case tokens.leave:
        out.putText('\x20\x01\x41').putNumber(this.frameBytes, true)
        return out.putText('\x6a\x22\x01\x24\x00\x20\x01\x41\x08\x6a\x22\x01\x24\x00\x41\x00\x0f')
    }
  }

  dispatch() {
    const {blocks, out} = this, starts = this.starts = [0]
    this.functionID += blocks.number()
    this.block = this.frameBytes = this.lastSlot = 0
    let counters = 0
    for (let length; (length = blocks.number()); out.putText('\x02\x40')) starts.push(counters += length)
    out.putText('\x20\x00\x0e').putNumber(counters - 1)
    for (let counter = 0, block = 0; counter < counters; counter++) {
      out.putNumber(counter === starts[block + 1] ? ++block : block)
    }
  }

  /** @param {typeof slotForms[0]} form */
  slot({before, signed, after}) {
    const number = this.slots.number(), origin = number % 4, distance = Math.floor(number / 4)
    let slot = distance
    if (origin === 1) slot += Math.floor(this.frameBytes / 8)
    if (origin >= 2) slot = this.lastSlot += origin === 2 ? distance : -distance
    this.out.putText(before).putNumber(8 * slot, signed).putText(after)
  }

  /** @param {number} series */
  word(series) {
    const value = this.lastWords[series] += this.words[series].difference()
    for (let shift = 0; shift < 32; shift += 8) this.out.put(value >>> shift)
  }
}
