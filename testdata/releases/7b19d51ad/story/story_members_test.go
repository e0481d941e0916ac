package compat

import (
	"image/color"
	"strings"
)

// willow is a co-op whose people come and go, lose keys and replace their tellers.
type willow struct {
	*story
	listings, drafts, proposals, payments []string
}

// voters lists the data folders that vote, one for each member at a time.
var voters = []string{"ana", "bo", "cleo", "dee", "dee2", "dee3"}

func tellMembers(base *story) {
	s := &willow{story: base}
	s.foundEarlier()
	s.trade()
	s.editConcurrently()
	s.decide()
	s.pay()
	s.comeAndGo()
	s.changeKeys()
	s.replaceTellers()
	s.exportFiles()
	s.askAboutAll()
}

// askToJoin requests to join without waiting for the answer.
func (s *willow) askToJoin(home, code, name string) {
	s.try(home, append([]string{"join", code, "--as", name, "--device", "tablet", "--wait", "0s"}, loopback...)...)
	s.start(home)
}

func (s *willow) invite(home string, flags ...string) string {
	s.t.Helper()
	code := s.do(home, append([]string{"invite", "--guest", "--quiet"}, flags...)...)
	s.settle()
	return code
}

// vote has members vote one after another until the proposal is decided.
func (s *willow) vote(proposal, choice, outcome string) string {
	s.t.Helper()
	status := func() string {
		s.settle()
		return s.field("status", "ana", "proposal", "show", proposal)
	}
	for _, home := range voters {
		if s.running[home] != nil && status() == "open" {
			s.do(home, "vote", proposal, choice, "--note", home+" says "+choice)
		}
	}
	if got := status(); got != outcome {
		s.t.Fatalf("proposal %s is %q, want %q", proposal, got, outcome)
	}
	s.proposals = append(s.proposals, proposal)
	return proposal
}

func (s *willow) pass(title string, effects ...string) string {
	s.t.Helper()
	return s.vote(s.propose("ana", title, effects...), "yes", "passed")
}

func (s *willow) found() {
	s.do("ana", "create", "--name", "Willow Street", "--purpose", "Bread and bicycles", "--as", "Ana",
		"--device", "desk", "--unit", "hour", "--unit", "euro:2")
	s.up("ana")
	code := s.invite("ana", "--uses", "3")
	s.join("bo", code, "Bo", "--device", "laptop")
	s.join("cleo", code, "Chloe", "--device", "pi")
	s.join("dee", code, "Dee", "--device", "laptop")
	s.do("cleo", "member", "rename", "Cleo", "--yes")
	s.do("ana", "invite", "remove", s.invite("ana"))
	s.vote(s.do("ana", "member", "propose", "Bo", "Cleo", "Dee"), "yes", "passed")
	s.down("dee")
}

// foundEarlier creates the co-op in the past, with proposals that have reached their deadline by today.
func (s *willow) foundEarlier() {
	s.lag = longAgo.duration()
	s.found()
	expiring := []string{s.propose("ana", "Dee is away", "rest:Dee"), s.propose("ana", "Paint the door")}
	s.settle()
	for _, home := range []string{"ana", "bo", "cleo"} {
		s.do(home, "vote", expiring[0], "yes")
	}
	s.do("bo", "vote", expiring[1], "yes")
	s.settle()
	s.down("ana", "bo", "cleo")

	s.restartLater(0, "ana", "bo", "cleo")
	for _, id := range expiring {
		s.await("the teller closes the proposal", func() bool {
			return s.field("status", "ana", "proposal", "show", id) != "open"
		})
	}
	s.proposals = append(s.proposals, expiring...)
}

func (s *willow) list(home string, args ...string) string {
	s.t.Helper()
	id := s.do(home, append([]string{"listing", "add", "--until", "never"}, args...)...)
	s.listings = append(s.listings, id)
	return id
}

func (s *willow) trade() {
	s.file("files/bread.png", picture(color.RGBA{200, 120, 40, 255}))
	s.photo = s.list("ana", "--offer", "--title", "Brown bread", "--text", "Baked on *Fridays*.",
		"--price", "2.20 euro/piece",
		"--category", "Bakery", "--tags", "bread,rye", "--place", "Kitchen", "--quantity", "12 loaves",
		"--photo", "files/bread.png")
	s.do("ana", "listing", "edit", s.photo, "--price", "2.50 euro/piece",
		"--text", "Baked on *Fridays*, with Äpfel and 米.")
	s.do("bo", "listing", "close", s.list("bo", "--need", "--title", "A ladder", "--price", "gift"))
	s.list("cleo", "--offer", "--title", "Bicycle repair", "--price", "2-3 hour")
	advert := s.list("cleo", "--offer", "--title", "Cheap watches")
	s.do("bo", "erase", s.do("bo", "listing", "add", "--offer", "--title", "A room in Quince Lane"), "--yes")
	s.settle()
	s.do("bo", "comment", "edit", s.do("bo", "comment", s.photo, "Is there spelt?"), "Is there spelt too?")
	s.do("cleo", "comment", "withdraw", s.do("cleo", "comment", s.photo, "Too dry."))
	s.do("ana", "hide", advert, "--from-all", "an advert")
	s.do("ana", "unhide", advert, "--for-all")
	s.do("ana", "hide", advert, "--from-all", "still an advert")
}

// editConcurrently leaves one draft with merged edits and one with a conflict.
func (s *willow) editConcurrently() {
	hours := s.do("ana", "proposal", "draft", "--title", "Opening hours",
		"--text", "We open on Friday.\n\nAna has the keys.")
	fee := s.do("ana", "proposal", "draft", "--title", "Fee", "--text", "The fee is 12 euro.")
	s.drafts = []string{hours, fee}
	s.settle()
	s.down("bo")
	s.do("ana", "proposal", "edit", hours, "--text", "We open on Friday.\n\nAna and Cleo have the keys.")
	s.do("bo", "proposal", "edit", hours, "--text", "We open on Friday and Saturday.\n\nAna has the keys.")
	s.do("ana", "proposal", "edit", fee, "--text", "The fee is 15 euro.")
	s.do("bo", "proposal", "edit", fee, "--text", "The fee is 18 euro.")
	s.up("bo")
	s.settle()
}

func (s *willow) decide() {
	s.pass("Roles and limits", "office:Bo,treasurer", "office:Ana,-treasurer", "credit-limit:Bo,30 hour")
	s.pass("A lower quorum", "bylaw:quorum=40")
	spam := s.do("cleo", "listing", "add", "--offer", "--title", "More watches")
	s.vote(s.propose("bo", "Cleo moderates", "office:Cleo,moderator"), "no", "rejected")
	s.pass("Erase the advert", "erase:"+spam)

	withdrawn, open := s.propose("bo", "A winter party"), s.propose("cleo", "A picnic")
	s.proposals = append(s.proposals, withdrawn, open)
	s.settle()
	s.do("bo", "proposal", "withdraw", withdrawn)
	s.do("bo", "vote", open, "abstain", "--note", "I am away")
	s.do("ana", "comment", open, "I will bring bread.")
}

func (s *willow) pay() {
	send := func(home string, args ...string) string {
		id := s.do(home, args...)
		s.payments = append(s.payments, id)
		s.settle()
		return id
	}
	s.do("cleo", "accept", "--always", "5", "--unit", "hour")
	wheel := send("ana", "pay", "Bo", "1.5", "--unit", "hour", "--note", "wheel fixed")
	s.do("bo", "accept", wheel)
	send("bo", "pay", "Cleo", "2", "--unit", "hour", "--note", "new brakes", "--for", s.listings[2])
	send("bo", "ledger", "refund", wheel, "--amount", "0.5", "--note", "it was quicker")
	s.do("bo", "decline", send("ana", "pay", "Bo", "1", "--note", "sent twice"), "--note", "already paid")
	s.do("ana", "cancel", send("ana", "pay", "Bo", "3"))
	s.do("ana", "accept", send("cleo", "request", "Ana", "1", "--unit", "hour", "--note", "the lamp"))
	send("cleo", "request", "Bo", "4.40", "--unit", "euro", "--note", "not answered")
	send("ana", "pay", "Bo", "0.25", "--note", "not answered")
	send("ana", "pay", "treasury", "40", "--unit", "euro", "--note", "dues")

	// Bo accepts a payment offline that Ana has cancelled, so his record is rejected.
	crossed := send("ana", "pay", "Bo", "2", "--note", "crossed")
	s.down("bo")
	s.do("ana", "cancel", crossed)
	s.do("bo", "accept", crossed)
	s.up("bo")

	budget := s.pass("An oven and a roof", "budget:Cleo,120 euro,oven,4,30", "budget:Ana,50 euro,roof")
	send("bo", "ledger", "instalment", budget, "--note", "first part")
	s.pass("The roof can wait", "budget-end:"+budget+",1")
}

func (s *willow) comeAndGo() {
	// Bo is not a sponsor, so he forwards Eli's request to Ana.
	s.askToJoin("eli", s.invite("ana", "--ask"), "Eli")
	s.connect("eli", "bo")
	for _, home := range []string{"bo", "ana"} {
		s.await(home+" sees Eli's request", func() bool {
			return s.field("newcomers.0.id", home, "member", "waiting") != ""
		})
		s.do(home, "member", "approve", "--guest", "Eli", "--yes")
	}
	s.settle()
	s.down("eli")
	s.pass("Expel Eli", "expel:Eli")
	s.pass("Eli may come back", "readmit:Eli")

	code := s.invite("ana", "--uses", "2")
	s.join("fay", code, "Fay", "--device", "phone")
	s.do("fay", "member", "leave", "--yes", "Willow Street")
	s.await("Fay has left", func() bool {
		return strings.Contains(s.do("ana", "member", "show", "Fay", "--json"), `"left"`)
	})
	s.down("fay")
	s.join("shop", code, "Shop", "--device", "till")
	s.pass("The shop keeps an archive", "archive:Shop")
	s.down("shop")
}

func (s *willow) changeKeys() {
	s.join("ana2", s.do("ana", "device", "invite", "--quiet"), "phone")
	s.do("ana", "device", "seat", "phone")
	s.settle()
	s.do("ana2", "device", "seat", "desk")
	s.settle()
	s.down("ana2")
	s.do("ana", "device", "remove", "phone")
	s.join("bo2", s.do("bo", "device", "invite", "--quiet"), "phone")
	s.down("bo2")

	// Dee has lost her keys, and the members approve new ones.
	s.askToJoin("dee2", s.do("ana", "member", "recover", "Dee", "--quiet"), "Dee")
	request := ""
	s.await("Ana sees Dee's request", func() bool {
		request = s.field("newcomers.0.id", "ana", "member", "waiting")
		return request != ""
	})
	recovery := s.propose("ana", "New keys for Dee", "recover:Dee,"+request)
	s.down("dee2")
	s.vote(recovery, "yes", "passed")
	s.up("dee2")
	s.settle()

	// Then her recovery phrase is stolen, and she switches to her spare one.
	s.save("files/spare", s.do("dee2", "words", "spare"))
	s.do("dee2", "words", "spare", "--spare-words", "files/spare")
	s.settle()
	s.down("dee2")
	s.join("dee3", s.do("ana", "member", "recover", "Dee", "--quiet"), "Dee", "--device", "new",
		"--spare-words", "files/spare")
}

// replaceTellers stalls the co-op by stopping one of two tellers, and has the other members replace them.
func (s *willow) replaceTellers() {
	s.do("dee3", "pay", "treasury", "1", "--unit", "euro") // makes Dee active again
	s.pass("Two tellers", "tellers:Ana/desk,Cleo/pi")
	s.down("cleo")
	s.do("ana", "pay", "treasury", "2", "--unit", "euro", "--note", "sent while stalled")
	s.do("ana", "tellers", "replace", "files/reseat", "Ana/desk", "Bo/laptop", "Dee/new", "--yes", "--force")
	for _, home := range []string{"bo", "dee3"} {
		s.await(home+" can sign", func() bool {
			return s.try(home, "tellers", "sign", "files/reseat", "--yes").Status == 0
		})
	}
	s.up("cleo")
	s.up("shop", "--archive")
	s.settle()
}

// exportFiles stops the nodes and writes the files that members keep. The sync
// file has a listing that no other computer has seen.
func (s *willow) exportFiles() {
	s.downAll()
	s.do("ana", "export", "decision", s.proposals[1], "files/decision", "--all-records")
	s.do("ana", "export", "ledger", "files/ledger")
	s.do("ana", "export", "record", s.payments[0], "files/record", "--all-records")
	s.do("ana", "export", "listings", "files/listings.csv")
	s.do("ana", "export", "photo", s.photo, "files/photo.jpg")
	s.do("ana", "export", "all", "files/all")
	s.save("files/words", s.do("ana", "words", "show"))
	s.do("ana", "backup", "create", "files/backup")
	s.do("cleo", "device", "trust", "--yes")
	s.do("cleo", "listing", "add", "--offer", "--title", carriedTitle, "--until", "never")
	s.do("cleo", "bundle", "write", "files/sync")
}

func (s *willow) askAboutAll() {
	for _, home := range []string{"ana", "bo", "cleo", "dee3", "shop"} {
		s.ask(home, "status --full", "device list", "ledger", "listing list --all --hidden", "member list",
			"proposal list")
	}
	s.ask("ana", "bylaws", "tellers", "trouble", "log", "member register", "member waiting", "invite list --all",
		"keys show", "ledger payments", "ledger statement treasury --unit euro", "listing list --search äpfel",
		"comment list "+s.photo, "history "+s.photo, "verify @decision", "verify @ledger", "verify @record",
		"verify @all/evidence", "backup verify @backup --words @words", "past list")
	s.ask("bo", "ledger statement --unit hour", "ledger payments --status pending", "bundle read @sync --dry-run")
	s.ask("cleo", "accept --rules")
	for _, name := range []string{"Ana", "Bo", "Cleo", "Dee", "Eli", "Fay", "Shop"} {
		s.ask("bo", "member show "+name, "ledger show "+name)
	}
	for _, id := range s.listings {
		s.ask("bo", "listing show "+id)
	}
	for _, id := range s.drafts {
		s.ask("bo", "proposal show "+id, "history "+id, "history "+id+" --words")
	}
	for _, id := range s.proposals {
		s.ask("bo", "proposal show "+id)
	}
}
