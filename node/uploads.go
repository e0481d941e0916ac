package node

import (
	"io"

	"coop/node/files"
	"coop/node/format/picture"
	"coop/node/photos"
)

// ReadPicture reads an image file for [Node.AddPhoto]. It refuses an oversize one early; see [files.ReadWithin].
func ReadPicture(from io.Reader) ([]byte, error) { return files.ReadWithin(from, picture.Limit) }

// ReadFileToAttach is like [ReadPicture] for [Node.AddAttachment].
func ReadFileToAttach(name string, from io.Reader) ([]byte, error) {
	return files.ReadWithin(from, func(head []byte) (int64, error) { return photos.AttachmentLimit(name, head) })
}

// ReadUpload is like [ReadPicture] for a file with another limit.
func ReadUpload(from io.Reader, limit func(head []byte) (maxBytes int64, tooLarge error)) ([]byte, error) {
	return files.ReadWithin(from, limit)
}

// SizedUpload marks a stream as having at least n bytes, so that [ReadUpload] and [ReadPicture] can refuse it early.
func SizedUpload(from io.Reader, n int64) io.Reader { return files.Sized{Reader: from, AtLeast: n} }
