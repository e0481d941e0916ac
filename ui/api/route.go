package api

import (
	"encoding/json"
	"net/http"
	"net/url"
	"reflect"
	"strconv"
	"strings"

	"coop/crdt/reason"
	"coop/node/wish"
)

// Route is one question of the interface. Server and client are both made from it, so the
// compiler checks that they mean the same.
type Route[Q, A any] struct {
	Path    string // behind Base
	Does    string // for the reference
	Acts    bool   // it changes something on this computer: a POST; else a GET, with Q in the query
	Outside bool   // it is answered also where no co-op is known, or the person was never in it
	Guarded bool   // it is refused while the keys are locked, as every wish is

	read func(*View, Q) (A, error) // what answers it, where the desk suffices
}

// Answer answers a question by what the node knows at one moment. Only for those that a View answers.
func (r Route[Q, A]) Answer(v *View, q Q) (out A, err error) {
	if !r.Outside && (v.State == nil || !v.Known) {
		return out, v.NotIn
	}
	if r.Guarded && v.Locked {
		return out, reason.New("keys/locked")
	}
	return r.read(v, q)
}

// Stream is a question whose answer goes on for as long as somebody listens: a row a line.
type Stream[Q, A any] struct {
	Path string // behind Base
	Does string // for the reference
}

// Given is a question whose answer is a file, as long as it takes.
type Given[Q any] struct {
	Path    string       // behind Base
	Does    string       // for the reference
	Guarded func(Q) bool // see Route
}

// Taken is a route that takes a file, as long as it takes, with Q in the query.
type Taken[Q, A any] struct {
	Path string // behind Base
	Does string // for the reference
}

// Base is what every path begins with.
const Base = "/v2/"

func (r Route[Q, A]) method() string {
	if r.Acts {
		return http.MethodPost
	}
	return http.MethodGet
}

// Wanted is the table of wishes: what each is called in its path, and in the reference.
var Wanted = []Wish{
	want[wish.Pay]("pay", "pay somebody, or the treasury"),
	want[wish.Request]("request", "ask somebody for a payment"),
	want[wish.Accept]("accept", "accept a payment, or pay what a request asks for"),
	want[wish.Decline]("decline", "decline a payment or a request"),
	want[wish.Cancel]("cancel", "take back a payment or a request that nobody answered"),
	want[wish.Reverse]("reverse", "give back a payment, or part of it"),
	want[wish.AcceptAlways]("accept-always", "accept payments up to an amount by themselves"),
	want[wish.AcceptByHand]("accept-by-hand", "end what is accepted by itself"),
	want[wish.PayInstalment]("pay-instalment", "pay the next part of a budget line"),

	want[wish.OpenProposal]("open-proposal", "open a proposal"),
	want[wish.WithdrawProposal]("withdraw-proposal", "take back one's own proposal"),
	want[wish.CloseProposal]("close-proposal", "say, as a teller, that a proposal's time is over"),
	want[wish.Vote]("vote", "vote, or change one's vote"),
	want[wish.DraftProposal]("draft-proposal", "begin a text that all may write along"),
	want[wish.EditText]("edit-text", "change a draft, or the text of a proposal"),

	want[wish.AddListing]("add-listing", "offer or need something"),
	want[wish.EditListing]("edit-listing", "change one's own listing"),
	want[wish.CloseListing]("close-listing", "close one's own listing"),
	want[wish.ReopenListing]("reopen-listing", "open it again"),
	want[wish.BringListings]("bring-listings", "make those listings that one does not have already"),
	want[wish.Comment]("comment", "say something about a listing or a proposal"),
	want[wish.EditComment]("edit-comment", "change one's own comment"),
	want[wish.WithdrawComment]("withdraw-comment", "take it back: its place stays, without the text"),

	want[wish.Erase]("erase", "erase a listing or a comment of yours from all computers, for good"),
	want[wish.Hide]("hide", "hide a listing or a comment from all, as a moderator"),
	want[wish.Show]("show", "show it again"),

	want[wish.Admit]("admit", "let in who waits at the door"),
	want[wish.Rename]("rename", "take another name"),
	want[wish.Leave]("leave", "leave the co-op"),
	want[wish.TakeBackInvite]("take-back-invite", "take back an invite"),
	want[wish.RevokeDevice]("revoke-device", "take one of one's own computers out"),
	want[wish.NameSpare]("name-spare", "say which 24 words follow one's own, should those be stolen"),
	want[wish.PassSeat]("pass-seat", "let another computer of one's own keep the minutes"),
}

// Wish is a row of that table.
type Wish struct {
	Name, Does string
	Type       reflect.Type
	read       func([]byte) (wish.Wish, error)
}

func want[W wish.Wish](name, does string) Wish {
	return Wish{Name: name, Does: does, Type: reflect.TypeFor[W](), read: func(b []byte) (wish.Wish, error) {
		var w W
		err := strictly(b, &w)
		return WithLanguageChecks(w), err
	}}
}

// pathOf is where a wish is said.
func pathOf(w wish.Wish) string {
	for _, row := range Wanted {
		if row.Type == reflect.TypeOf(w) {
			return Base + "do/" + row.Name
		}
	}
	panic("api: a wish is not in the table: " + reflect.TypeOf(w).String())
}

// strictly reads JSON that has no field which the question does not know.
func strictly(b []byte, into any) error {
	if len(b) == 0 {
		return nil
	}
	d := json.NewDecoder(strings.NewReader(string(b)))
	d.DisallowUnknownFields()
	if err := d.Decode(into); err != nil {
		return reason.New("request/json", err)
	}
	return nil
}

// queryOf writes the fields of a question, which are strings, whole numbers, truths and lists
// of strings, into the query of a path.
func queryOf(question any) string {
	q := url.Values{}
	eachField(reflect.ValueOf(question), func(name string, v reflect.Value) error {
		switch {
		case v.IsZero():
		case v.Kind() == reflect.Slice:
			q[name] = v.Interface().([]string)
		case v.Kind() == reflect.Bool:
			q.Set(name, "1")
		case v.CanInt():
			q.Set(name, strconv.FormatInt(v.Int(), 10))
		default:
			q.Set(name, v.String())
		}
		return nil
	})
	return q.Encode()
}

// readQuery reads them back. What no field has is refused, and so is a number that is none.
func readQuery(q url.Values, question any) error {
	err := eachField(reflect.ValueOf(question).Elem(), func(name string, v reflect.Value) error {
		given, ok := q[name]
		delete(q, name)
		switch {
		case !ok:
		case v.Kind() == reflect.Slice:
			v.Set(reflect.ValueOf(given))
		case v.Kind() == reflect.Bool:
			v.SetBool(given[0] != "" && given[0] != "0" && given[0] != "false")
		case v.CanInt():
			n, err := strconv.ParseInt(given[0], 10, 32)
			if err != nil {
				return reason.New("request/number", name, given[0])
			}
			v.SetInt(n)
		default:
			v.SetString(given[0])
		}
		return nil
	})
	for name := range q {
		return reason.New("request/field", name)
	}
	return err
}

// eachField goes over the fields of a question, those that it embeds too.
func eachField(v reflect.Value, do func(name string, field reflect.Value) error) error {
	for i := range v.NumField() {
		field := v.Type().Field(i)
		var err error
		if field.Anonymous {
			err = eachField(v.Field(i), do)
		} else {
			name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
			err = do(name, v.Field(i))
		}
		if err != nil {
			return err
		}
	}
	return nil
}
