// Sends camera pictures to this computer's node until it has read an invitation or every part of a sync file.
const button = document.querySelector('#camera'), parts = document.querySelector('#parts')
const video = document.querySelector('#seen'), none = document.querySelector('#no-camera')

if (navigator.mediaDevices) button.hidden = false

// read adds what a picture contains to the page. Once everything is there, it returns the button that continues.
const read = async picture => {
  const data = new FormData(button.form)
  data.set('do', 'scan')
  data.set('picture', picture, 'camera.jpg')
  const answer = await fetch(location.pathname, {method: 'POST', body: data})
  if (!answer.ok) return null
  const page = new DOMParser().parseFromString(await answer.text(), 'text/html')
  if (parts) {
    parts.replaceChildren(...page.querySelector('#parts').children)
    return parts.querySelector('button')
  }
  document.querySelector('#code').value = page.querySelector('input[name=code]').value
  return document.querySelector('button[value=look]')
}

button.addEventListener('click', async () => {
  let stream
  try {
    stream = await navigator.mediaDevices.getUserMedia({video: {facingMode: 'environment', width: {ideal: 1280}}})
  } catch {
    none.hidden = false
    return
  }
  button.hidden = none.hidden = true
  video.hidden = false
  video.srcObject = stream
  await video.play()
  const canvas = document.createElement('canvas')
  let goOn
  while (!goOn) {
    canvas.width = video.videoWidth
    canvas.height = video.videoHeight
    canvas.getContext('2d').drawImage(video, 0, 0)
    goOn = await read(await new Promise(done => canvas.toBlob(done, 'image/jpeg', .9)))
    await new Promise(done => setTimeout(done, 50))
  }
  stream.getTracks().forEach(track => track.stop())
  goOn.click()
})
