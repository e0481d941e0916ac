// @ts-check

// This module holds the connections of a node that runs in a worker, because only a window has
// RTCPeerConnection and knows when the phone has slept. dial_js.go is the worker's side.
//
// For each pipe, the worker sends a Target or a WebSocket's URL, with a new MessagePort. On that port
// both sides send a Uint8Array for each message, and "close" at the end. The page also sends
// "open" once, and the number of bytes that have left since it last sent a number.

/**
 * @typedef {object} Target
 * @property {string} host an IP address or a DNS name
 * @property {string} port a UDP port
 * @property {string} username the listener's ICE username fragment
 * @property {string} password the listener's ICE password
 * @property {string} fingerprint the SHA-256 of the listener's certificate
 */

/** Sent bytes are reported in steps of this size, and only while no more than this is buffered. */
const creditBytes = 64 << 10;

/** The length of the longest message that the worker accepts. */
const maxMessageBytes = 16 << 10;

/** A WebSocket does not announce that its buffer has drained, so it is checked after this many milliseconds. */
const drainInterval = 20;

/**
 * After this many milliseconds off screen, pipes are replaced. The system may have suspended the
 * page, and finding out that the other end has given up takes longer than dialling again.
 */
const maxHiddenTime = 10_000;

/**
 * Starts to open pipes for a worker, and tells it when to dial again.
 *
 * @returns {MessagePort} the port that the worker must store in `globalThis.coopPipes`
 */
export function servePipes() {
  const { port1: worker, port2 } = new MessageChannel();
  /** @type {Set<() => void>} the function that closes each pipe */
  const pipes = new Set();
  worker.onmessage = (event) => dial(event.data, event.ports[0], pipes);

  /** @param {boolean} stale whether the existing pipes are probably dead */
  const wake = (stale) => {
    currentScope?.retire();
    if (stale) pipes.forEach((close) => close());
    worker.postMessage("wake");
  };
  let hiddenAt = Date.now(); // the monotonic clock can stop while a phone sleeps
  document.addEventListener("visibilitychange", () => {
    if (document.hidden) hiddenAt = Date.now();
    else wake(Date.now() - hiddenAt > maxHiddenTime);
  });
  addEventListener("online", () => wake(false));

  // A move from mobile data to Wi-Fi fires no "online" event. Only some browsers report it.
  const network = /** @type {{connection?: EventTarget & {type?: string}}} */ (navigator).connection;
  let type = network?.type;
  network?.addEventListener("change", () => {
    if (network.type !== type) wake(true);
    type = network.type;
  });
  return port2;
}

/**
 * Opens one pipe and connects it to a port.
 *
 * @param {Target | string} target
 * @param {MessagePort} port
 * @param {Set<() => void>} pipes holds the pipe's close function until it ends
 */
async function dial(target, port, pipes) {
  let hangUp = () => {};
  const close = () => {
    if (!pipes.delete(close)) return;
    hangUp();
    port.postMessage("close");
    port.close();
  };
  pipes.add(close);
  try {
    if (typeof target === "string") {
      const socket = new WebSocket(target);
      hangUp = () => socket.close();
      return forward(socket, port, close);
    }
    if (!("RTCPeerConnection" in globalThis)) return close();
    const scope = (currentScope ??= new Scope());
    const peer = scope.open();
    hangUp = () => scope.close(peer);
    peer.oniceconnectionstatechange = peer.onconnectionstatechange = () => {
      if (peer.iceConnectionState === "disconnected" || peer.connectionState === "failed") close();
    };
    forward(peer.createDataChannel("", { negotiated: true, id: 0 }), port, close);
    const offer = await peer.createOffer();
    await peer.setLocalDescription(offer);
    await peer.setRemoteDescription({ type: "answer", sdp: answer(offer.sdp ?? "", target) });
  } catch (error) {
    if (pipes.has(close)) console.warn("cannot open a pipe", error);
    close();
  }
}

/** @type {Scope | undefined} the scope for new connections */
let currentScope;

/**
 * A Scope is a window in which connections are made. In Chromium it is an empty frame, which is
 * replaced when the network may have changed: a document that first dialled while the browser had
 * no network never finds a local address again.
 */
class Scope {
  #holder = document.createElement("div");
  #window = globalThis;
  #connections = 0;

  constructor() {
    if (!("userAgentData" in navigator)) return; // only Chromium has it
    const frame = document.createElement("iframe");
    this.#holder.hidden = true;
    this.#holder.attachShadow({ mode: "closed" }).append(frame); // the page's selectors must not find it
    document.documentElement.append(this.#holder);
    this.#window = /** @type {Window & typeof globalThis} */ (frame.contentWindow);
  }

  /** Returns a new connection, which must be passed to {@link Scope.close} in the end. */
  open() {
    collectClosedConnections();
    const connection = new this.#window.RTCPeerConnection();
    this.#connections++;
    return connection;
  }

  /** @param {RTCPeerConnection} connection */
  close(connection) {
    const foundAddress = connection.localDescription?.sdp.includes("a=candidate:");
    connection.close();
    this.#connections--;
    if (!foundAddress || this !== currentScope) this.retire();
  }

  /** Makes later connections use a new scope. This one lasts until its connections are closed. */
  retire() {
    if (this === currentScope) currentScope = undefined;
    if (this.#connections === 0) this.#holder.remove();
  }
}

let connectionsMade = 0;

/**
 * Prompts a garbage collection on every hundredth call. Chromium allows 500 connections, and counts
 * closed ones until they are collected. A page that only dials allocates too little to cause that,
 * so a phone away from the shop would soon be unable to dial at all. The buffers take no physical
 * memory, because they are never touched.
 */
function collectClosedConnections() {
  if (++connectionsMade % 100 !== 0) return;
  try {
    for (let i = 0; i < 2; i++) new ArrayBuffer(128 << 20);
  } catch {
    // A failed allocation prompts a collection too.
  }
}

/**
 * Passes messages between a data channel or a WebSocket and a port, in both directions.
 *
 * @param {RTCDataChannel | WebSocket} channel
 * @param {MessagePort} port
 * @param {() => void} close
 */
function forward(channel, port, close) {
  let unreported = 0;
  let nextCheck = 0;
  const report = () => {
    clearTimeout(nextCheck);
    if (unreported < creditBytes) return;
    if (channel.bufferedAmount <= creditBytes) {
      port.postMessage(unreported);
      unreported = 0;
    } else if (channel instanceof WebSocket && channel.readyState === WebSocket.OPEN) {
      nextCheck = setTimeout(report, drainInterval);
    }
  };
  channel.binaryType = "arraybuffer";
  if (!(channel instanceof WebSocket)) {
    channel.bufferedAmountLowThreshold = creditBytes;
    channel.onbufferedamountlow = report;
  }
  channel.addEventListener("open", () => port.postMessage("open"), { once: true });
  channel.onclose = channel.onerror = close;
  channel.onmessage = ({ data }) => {
    if (typeof data === "string") return;
    for (let at = 0, length = data.byteLength; at < length; at += maxMessageBytes) {
      const part = length > maxMessageBytes ? data.slice(at, at + maxMessageBytes) : data;
      port.postMessage(new Uint8Array(part), [part]);
    }
  };
  port.onmessage = ({ data }) => {
    if (data === "close") return close();
    try {
      channel.send(data);
    } catch {
      return close(); // a stream cannot continue after a gap
    }
    unreported += data.length;
    report();
  };
}

/**
 * Returns the session description that the listener would send if there were signalling.
 *
 * @param {string} offer
 * @param {Target} target
 */
function answer(offer, { host, port, username, password, fingerprint }) {
  const mid = /^a=mid:(\S+)/m.exec(offer)?.[1] ?? "0";
  return `v=0
o=- 0 0 IN IP4 0.0.0.0
s=-
t=0 0
a=ice-lite
a=group:BUNDLE ${mid}
m=application 9 UDP/DTLS/SCTP webrtc-datachannel
c=IN IP4 0.0.0.0
a=mid:${mid}
a=ice-ufrag:${username}
a=ice-pwd:${password}
a=fingerprint:sha-256 ${fingerprint}
a=setup:passive
a=sctp-port:5000
a=max-message-size:16384
a=candidate:1 1 UDP 2130706431 ${host} ${port} typ host
a=end-of-candidates
`.replaceAll("\n", "\r\n");
}
