package site

import (
	"bytes"
	"compress/gzip"
	"io"

	"github.com/andybalholm/brotli"
)

// Effort says how much time to spend on compressing the program.
type Effort int

const (
	Fastest  Effort = iota // gzip at its lowest level, which takes a second
	Smallest               // gzip and Brotli at their highest levels, which takes minutes
)

// brotliWindowBits is the largest window that browsers accept.
const brotliWindowBits = 24

// compress returns the compressed copies of a file. The service worker decodes them, so any file server can host them.
func compress(name string, content []byte, effort Effort) Files {
	level := gzip.BestSpeed
	if effort == Smallest {
		level = gzip.BestCompression
	}
	files := Files{name + ".gz": encode(content, func(to io.Writer) io.WriteCloser {
		w, _ := gzip.NewWriterLevel(to, level) // the level is valid
		return w
	})}
	if effort == Smallest {
		files[name+".br"] = encode(content, func(to io.Writer) io.WriteCloser {
			options := brotli.WriterOptions{Quality: brotli.BestCompression, LGWin: brotliWindowBits}
			return brotli.NewWriterOptions(to, options)
		})
	}
	return files
}

func encode(content []byte, encoder func(io.Writer) io.WriteCloser) []byte {
	var out bytes.Buffer
	w := encoder(&out)
	_, _ = w.Write(content) // writing to a buffer cannot fail
	_ = w.Close()
	return out.Bytes()
}
