// On a narrow screen, the menu of a section is one row that scrolls sideways. This brings the open page into view.
const menu = document.querySelector('.menu'), current = menu?.querySelector('[aria-current]')
if (menu && current instanceof HTMLElement) {
  menu.scrollLeft = current.offsetLeft - (menu.clientWidth - current.offsetWidth) / 2
}
