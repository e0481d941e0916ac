package hosting

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"time"

	"coop/crdt/reason"
)

// AppDiffers is the code of the error for a served file that is not the release's.
const AppDiffers = "host/app-differs"

const (
	maxAppFileBytes = 128 << 20
	compareTimeout  = 10 * time.Minute
)

var errNotFound = errors.New("the file is not served")

// CompareApp downloads the phone app from address, and compares it with the checksums of the copy in dir. That
// detects files that were swapped for everyone, but not those served to a single phone.
func CompareApp(ctx context.Context, client *http.Client, address, dir string) error {
	sums, err := os.ReadFile(filepath.Join(dir, "SHA256SUMS"))
	if err != nil {
		return reason.New("host/no-copy")
	}
	ctx, cancel := context.WithTimeout(ctx, compareTimeout)
	defer cancel()
	if _, err := hashOf(ctx, client, address); err == errNotFound {
		return reason.New("host/no-app", address)
	}
	for line := range strings.Lines(string(sums)) {
		want, name, _ := strings.Cut(strings.TrimSpace(line), "  ")
		path := url.PathEscape(name)
		if name == "index.html" {
			path = "" // what phones ask for
		}
		switch got, err := hashOf(ctx, client, address+path); {
		case err != nil && err != errNotFound:
			return explainFailure(address, err)
		case got != want:
			return reason.New(AppDiffers, address, name)
		}
	}
	return nil
}

func hashOf(ctx context.Context, client *http.Client, url string) (string, error) {
	response, err := get(ctx, client, url)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	if response.StatusCode >= http.StatusInternalServerError || response.StatusCode == http.StatusTooManyRequests {
		return "", io.ErrUnexpectedEOF // an outage is not a different file
	}
	if response.StatusCode == http.StatusNotFound {
		return "", errNotFound
	}
	hash := sha256.New()
	_, err = io.Copy(hash, io.LimitReader(response.Body, maxAppFileBytes))
	return hex.EncodeToString(hash.Sum(nil)), err
}
