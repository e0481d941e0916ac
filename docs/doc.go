// Package docs embeds the pages of the manual that the app shows as Help.
package docs
