// Follows the node's event stream. It fires "news" on #live when the page should refresh, and shows a warning and
// disables the submit buttons while Coop is not running.
//
// A browser allows six connections to one server, so streams must not add up. Hidden tabs hold none. Among the visible
// ones, the holder of a lock has the only stream and passes its events on to the others.
{
  const retryDelay = 2000 // milliseconds before reconnecting
  const maxSilence = 40000 // milliseconds; a running node sends an event at least every 15 seconds
  const live = document.getElementById('live')
  const otherTabs = self.BroadcastChannel && new BroadcastChannel('events')
  let following // an AbortController while this tab is visible

  const disabled = new Set() // the buttons that this script disabled
  const disableButtons = () => {
    for (const button of document.querySelectorAll('button:enabled')) {
      if (button.type !== 'submit' || !button.form) continue
      button.disabled = true
      disabled.add(button)
    }
  }
  const enableButtons = () => {
    for (const button of disabled) button.disabled = false
    disabled.clear()
  }
  addEventListener('pagehide', enableButtons) // Firefox would keep them disabled after a reload

  const apply = event => {
    const stopped = event === 'stopped', warning = document.getElementById('not-running')
    document.documentElement.classList.toggle('stopped', stopped)
    if (stopped && !warning) {
      document.getElementById('main').prepend(document.getElementById('stopped-note').content.cloneNode(true))
    }
    if (!stopped) warning?.remove()
    if (stopped) disableButtons()
    else enableButtons()
    if (event === 'news') live.dispatchEvent(new Event('news'))
  }
  const announce = event => {
    apply(event)
    otherTabs?.postMessage(event)
  }
  otherTabs?.addEventListener('message', ({data}) => { if (following) apply(data) })

  // holdStream keeps a stream open until signal aborts. One broken connection is not yet a stopped node.
  const holdStream = signal => new Promise(release => {
    let source, timer, failures = 0
    const after = (delay, then) => {
      clearTimeout(timer)
      timer = setTimeout(then, delay)
    }
    const fail = () => {
      source.close()
      if (++failures > 1) announce('stopped')
      after(failures > 1 ? retryDelay : 0, connect)
    }
    const heard = event => {
      failures = 0
      announce(event)
      after(maxSilence, fail)
    }
    const connect = () => {
      source = new EventSource(live.dataset.events)
      source.addEventListener('open', () => heard(failures ? 'news' : 'running'))
      source.addEventListener('news', () => heard('news'))
      source.addEventListener('error', fail)
      after(maxSilence / 4, fail)
    }
    if (signal.aborted) return release()
    connect()
    signal.addEventListener('abort', () => {
      clearTimeout(timer)
      source.close()
      release()
    })
  })

  const start = () => {
    if (following || document.hidden) return
    const {signal} = following = new AbortController()
    if (!navigator.locks || !otherTabs) return holdStream(signal)
    // While another tab has the stream, this one may have missed a change since it was rendered.
    const catchUp = setTimeout(() => signal.aborted || live.dispatchEvent(new Event('news')), retryDelay)
    navigator.locks.request('events', {signal}, () => {
      clearTimeout(catchUp)
      return holdStream(signal)
    }).catch(() => {}) // the tab was hidden while it waited
  }
  const stop = () => {
    following?.abort()
    following = null
  }
  document.addEventListener('visibilitychange', () => document.hidden ? stop() : start())
  addEventListener('pagehide', stop)
  addEventListener('pageshow', start)
}
