package computer

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"coop/cmd/coop/internal/cli"
	"coop/cmd/coop/internal/shared"
	"coop/cmd/internal/host"
	"coop/crdt/record"
	"coop/internal/iso4217"
	"coop/node/keys"
	"coop/node/start"
	"coop/node/store"
	"coop/ui/api/decideapi"
)

func foundCmd(t *cli.Terminal) *cobra.Command {
	var in start.FoundAs
	var from string
	var yes bool
	c := &cobra.Command{
		SuggestFor: []string{"init", "found"},
		Use:        "create --name NAME --as YOU", Short: "Create a co-op",
		Args: cli.Args(cobra.NoArgs),
		Long: `Creates a co-op with you as its first member, and shows your recovery phrase.

If a co-op has permanently lost too many tellers and members, use --from to continue it as a
new one. Its name, purpose, currencies, bylaws, people and balances are copied, and you keep
your recovery phrase. Roles, limits, budgets, pending payments, drafts and open proposals
follow as people join with "coop join --from". The previous data folder is not changed, and
the new co-op gets its own. Without --yes, the command only shows a preview.`,
		Example: `coop create --name "Willow Street" --as Ana --unit hour --unit euro
coop create --name Riverside --as Ana --template time-bank
coop create --from OLD-FOLDER --yes
coop create --from OLD-FOLDER --unit rsd:2`,
		RunE: func(c *cobra.Command, _ []string) error {
			if err := start.CheckRules(in.Rules); err != nil {
				return err
			}
			switch {
			case from != "" && in.Template != "":
				return cli.UsageError("--template cannot be used with --from")
			case from != "":
				if err := t.SelectFreeDir(); err != nil {
					return err
				}
				return foundSuccessor(t, c.Context(), in, from, yes)
			case yes:
				return cli.UsageError("--yes can only be used with --from")
			case in.Name == "" || in.As == "":
				return cli.WithHint(cli.UsageError("give the co-op's name with --name and your name with --as"),
					`for example: coop create --name "Willow Street" --as Ana`)
			}
			if err := checkUnitNouns(in); err != nil {
				return err
			}
			in.Bylaws = append(limitsFor(in), in.Bylaws...)
			return initHome(t, c.Context(), func(dataDir *keys.DataDir, s *store.Store) (string, error) {
				return start.Found(dataDir, host.AppendTo(s), in, t.Now())
			}, t.Tr("created %s", in.Name), cli.Msg("start Coop with: coop up"),
				cli.Msg("in another terminal, invite people with: coop invite"))
		},
	}
	fs := c.Flags()
	fs.StringVar(&in.Name, "name", "", "name of the co-op")
	fs.StringVar(&in.As, "as", "", "your name")
	deviceNameFlag(c, &in.Device)
	fs.Int64Var(&in.Rules, "rules", 0, "version of the rules, 7 or later (default: the latest)")
	fs.StringVar(&in.Purpose, "purpose", "", "what the co-op is for")
	fs.StringVar(&in.Template, "template", "",
		"start from the currency and bylaws for a kind of co-op: food, worker, time-bank, housing or network")
	shared.PredecessorFlag(c, &from)
	fs.BoolVar(&yes, "yes", false, "with --from, create the co-op shown in the preview")
	fs.StringArrayVar(&in.Units, "unit", nil,
		"a currency, such as hour, euro or apple:0 for no decimals (repeatable; default: hour)")
	fs.StringArrayVar(&in.Bylaws, "bylaw", nil, "an initial bylaw, such as quorum=40 (repeatable)")
	return c
}

// limitsFor returns the default limits in a new co-op's first currency, if that is a country's money.
func limitsFor(in start.FoundAs) []string {
	if len(in.Units) == 0 {
		return nil
	}
	code, _, _ := strings.Cut(strings.ToLower(in.Units[0]), ":")
	if _, isMoney := iso4217.OfUnit(code, ""); !isMoney {
		return nil
	}
	template, _ := start.FindTemplate(in.Template) // Found reports an unknown one
	return template.LimitsIn(code)
}

// checkUnitNouns rejects bylaws that give two units the same name.
func checkUnitNouns(in start.FoundAs) error {
	var codes []string
	for _, unit := range in.Units {
		code, _, _ := strings.Cut(unit, ":")
		codes = append(codes, code)
	}
	for _, typed := range in.Bylaws {
		clause, nouns, _ := strings.Cut(typed, "=")
		if err := decideapi.CheckUnitNouns(clause, nouns, codes); err != nil {
			return err
		}
	}
	return nil
}

// initializedHome is the JSON response of "create" and "join".
type initializedHome struct {
	ID    record.ID `json:"id"`    // the co-op's ID
	Words string    `json:"words"` // the new recovery phrase, or "" if the user already has one
	Home  string    `json:"home"`
}

// initHome initializes the data folder with fill, and prints the recovery phrase if a new one was created.
func initHome(
	t *cli.Terminal, ctx context.Context, fill host.Filler, did string, next ...string,
) error {
	dir, err := t.HomeDir()
	if err != nil {
		return err
	}
	dataDir, err := t.OpenKeys(ctx, dir)
	if err != nil {
		return err
	}
	defer dataDir.Close()
	words, err := host.Fill(dataDir, fill)
	if err != nil {
		return err
	}
	out := initializedHome{dataDir.Secrets().Coop, words, dir}
	return t.PrintResult(out, func() {
		if t.Quiet {
			fmt.Fprintln(t.Out, out.ID)
			return
		}
		fmt.Fprintln(t.Err, t.ColourMark("✓ "+cli.Line(did)))
		printNewPhrase(t, words)
		t.PrintNextSteps(strings.NewReplacer(), next)
	})
}
