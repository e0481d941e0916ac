// Package docs embeds the pages of the manual that the app shows as Help. It exports nothing.
package docs

import "coop/internal/guides"

func init() { guides.Files = help }
