package browse

import (
	"context"
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"coop/internal/lab/machine"
	"coop/internal/lab/tier"
)

func TestStepFindsAReplacedElementAgain(t *testing.T) {
	tier.Long(t)
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	defer cancel()
	ctx, cancel = chromedp.NewExecAllocator(ctx, chromedp.ExecPath(machine.Chromium(t)), chromedp.Headless,
		chromedp.Flag("host-resolver-rules", "MAP * ~NOTFOUND"))
	defer cancel()
	ctx, cancel = chromedp.NewContext(ctx)
	defer cancel()

	replaced := false
	replaceOnce := chromedp.After(func(ctx context.Context, _ *chromedp.Target, _ []*chromedp.Node) (err error) {
		if !replaced {
			replaced, err = chromedp.Run(ctx, chromedp.Evaluate[bool](`!!(document.body.innerHTML = '<input>')`))
		}
		return err
	})
	field := chromedp.CSS("input")
	if err := Do(ctx, chromedp.Navigate("data:text/html,<input>")); err != nil {
		t.Fatal(err)
	}
	for name, step := range map[string]chromedp.Action[chromedp.Void]{
		"setting": chromedp.SetValue(field, "rye", replaceOnce),
		"typing":  chromedp.SendKeys(field, "rye", replaceOnce),
	} {
		replaced = false
		err := Do(ctx, step)
		got, _ := chromedp.Run(ctx, chromedp.Evaluate[string](`document.querySelector('input').value`))
		if err != nil || got != "rye" || !replaced {
			t.Errorf("%s gives %q and the error %v, want rye", name, got, err)
		}
	}
}
