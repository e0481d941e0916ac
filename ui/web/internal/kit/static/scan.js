// @ts-check
// Sends what the camera sees to this device's node until it has read an invitation, a payment code, or every part of a
// sync file. Where the browser can read QR codes itself, only their text is sent.

const button = /** @type {HTMLButtonElement} */ (document.getElementById('camera'))
const video = /** @type {HTMLVideoElement} */ (document.getElementById('seen'))
const noCamera = /** @type {HTMLElement} */ (document.getElementById('no-camera'))
const refused = /** @type {HTMLElement} */ (document.getElementById('scan-refused'))
const parts = document.getElementById('parts')

const frameInterval = 50 // milliseconds between attempts

if (navigator.mediaDevices) button.hidden = false

/** @typedef {{detect(source: HTMLVideoElement): Promise<{rawValue: string}[]>}} Detector */

/** @returns {Promise<Detector | null>} */
async function newDetector() {
  const {BarcodeDetector} = /** @type {any} */ (self)
  const formats = await BarcodeDetector?.getSupportedFormats().catch(() => [])
  return formats?.includes('qr_code') ? new BarcodeDetector({formats: ['qr_code']}) : null
}

/** @type {Detector | null} */
let detector = null

/** Returns the form to post for the current frame, or null if there is nothing to send. */
async function capture() {
  const data = new FormData(button.form ?? undefined)
  data.set('do', 'scan')
  data.delete('picture')
  const codes = await detector?.detect(video).catch(() => { detector = null })
  if (codes) {
    if (codes.length === 0) return null
    data.set('scanned', codes[0].rawValue)
    return data
  }
  const canvas = Object.assign(document.createElement('canvas'), {width: video.videoWidth, height: video.videoHeight})
  canvas.getContext('2d')?.drawImage(video, 0, 0)
  /** @type {Blob | null} */
  const picture = await new Promise(done => canvas.toBlob(done, 'image/jpeg', .9))
  if (!picture) return null
  data.set('picture', picture, 'camera.jpg')
  return data
}

/**
 * Posts a frame and adds what it contains to the page. Once everything is there, it returns the step that continues.
 * @param {FormData} data
 * @returns {Promise<(() => void) | null>}
 */
async function read(data) {
  const answer = await fetch(location.pathname, {method: 'POST', body: data})
  if (answer.redirected) return () => location.assign(answer.url)
  const page = new DOMParser().parseFromString(await answer.text(), 'text/html')
  if (!answer.ok) {
    const error = page.querySelector('#errors:not([data-code^="picture/"]) p')
    if (error) refused.textContent = error.textContent
    return null
  }
  refused.textContent = ''
  if (parts) {
    parts.replaceChildren(...page.getElementById('parts')?.children ?? [])
    const next = parts.querySelector('button')
    return next && (() => next.click())
  }
  const field = /** @type {HTMLTextAreaElement} */ (document.getElementById('code'))
  field.value = /** @type {HTMLInputElement} */ (page.querySelector('input[name=code]')).value
  return () => field.form?.requestSubmit(/** @type {HTMLElement} */ (field.form.querySelector('[value=look]')))
}

button.addEventListener('click', async () => {
  let stream
  try {
    stream = await navigator.mediaDevices.getUserMedia({video: {facingMode: 'environment', width: {ideal: 1280}}})
  } catch {
    noCamera.hidden = false
    return
  }
  button.hidden = noCamera.hidden = true
  video.hidden = false
  video.srcObject = stream
  let next
  try {
    await video.play()
    video.scrollIntoView({block: 'center'})
    detector = await newDetector()
    while (!next && stream.active) {
      const data = await capture()
      next = data && await read(data)
      await new Promise(done => setTimeout(done, frameInterval))
    }
  } finally {
    for (const track of stream.getTracks()) track.stop()
    video.hidden = true
    button.hidden = false
  }
  next?.()
})
