#!/bin/sh
# Installs or uninstalls bin/coop, bin/phone and supporting files below $DESTDIR$PREFIX.
# "make install" and "make uninstall" run it from the repository's root.
set -eu
umask 022
root=${DESTDIR:-}$PREFIX

case $PREFIX in
/*) ;;
*) echo "PREFIX must be an absolute path, such as $HOME/.local" >&2; exit 1 ;;
esac

# Prints the menu entry with the program's full path, quoted if necessary as the
# Desktop Entry Specification requires.
menu_entry() {
	program=$PREFIX/bin/coop
	case $program in
	*[!A-Za-z0-9_./+-]*) program=\"$(printf %s "$program" | sed 's/\\/\\\\\\\\/g; s/["`$]/\\\\&/g; s/%/%%/g')\" ;;
	esac
	grep -v '^Exec=' cmd/coop/coop.desktop
	printf 'Exec=%s %%u\n' "$program"
}

# install MODE PATH COMMAND… saves a command's output. The rename lets it replace a running program.
install() {
	mode=$1 file=$root/$2
	shift 2
	mkdir -p "${file%/*}"
	"$@" >"$file.new"
	chmod "$mode" "$file.new"
	mv -f "$file.new" "$file"
}

uninstall() { rm -f "$root/$2"; }

case $1 in
install) [ -x bin/coop ] && [ -e bin/phone/SHA256SUMS ] || { echo 'Run "make build phone" first.' >&2; exit 1; } ;;
uninstall) ;;
*) echo "usage: $0 install|uninstall" >&2; exit 2 ;;
esac

export LC_ALL=C # install the English manual whatever the locale
"$1" 755 bin/coop cat bin/coop
"$1" 644 share/man/man1/coop.1 bin/coop man
"$1" 644 share/bash-completion/completions/coop bin/coop completion bash
"$1" 644 share/zsh/site-functions/_coop bin/coop completion zsh
"$1" 644 share/fish/vendor_completions.d/coop.fish bin/coop completion fish
"$1" 644 share/applications/coop.desktop menu_entry
"$1" 644 share/icons/hicolor/scalable/apps/coop.svg cat ui/web/internal/kit/static/favicon.svg

# The phone app is replaced as a whole, because its files must be of one version.
app=$root/share/coop-phone
rm -rf "$app.new"
if [ "$1" = install ]; then
	for source in bin/phone/*; do install 644 "share/coop-phone.new/${source##*/}" cat "$source"; done
	rm -rf "$app"
	mv "$app.new" "$app"
else
	rm -rf "$app"
fi

# Coop hands on the packages that "make release" has built.
rm -rf "$root/share/coop-programs"
if [ "$1" = install ] && [ -e bin/release/SHA256SUMS ]; then
	for name in $(grep -oE 'coop-[^ ]*64\.(zip|tar\.gz)$' bin/release/SHA256SUMS); do
		[ ! -e "bin/release/$name" ] || install 644 "share/coop-programs/$name" cat "bin/release/$name"
	done
fi

# Refresh an existing cache, so that the desktop opens coop: links. Packagers do this themselves.
if [ -z "${DESTDIR:-}" ] && [ -e "$root/share/applications/mimeinfo.cache" ]; then
	update-desktop-database -q "$root/share/applications" || true
fi
