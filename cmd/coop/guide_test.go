package main_test

import (
	"bytes"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/html"

	"coop/node/nodetest"
)

// guide is docs/guide.md while a test does what it says: its numbered steps, one after the other.
type guide struct {
	t     *testing.T
	dir   string
	steps []string // that come yet
	names []string // what the step at hand names in bold or as code, and nobody has used yet
}

var (
	stepOf = regexp.MustCompile(`(?m)^\d+\. (.*)$`)
	nameIn = regexp.MustCompile("\\*\\*([^*]+)\\*\\*|`([^`]+)`")
)

// step begins the next step, once all that the one before names was used. The test has each step word by word: so none
// is changed, put in or left out in the guide alone.
func (g *guide) step(text string) {
	g.t.Helper()
	if len(g.names) > 0 {
		g.t.Errorf("the step before names what nobody used: %q", g.names)
	}
	if len(g.steps) == 0 || g.steps[0] != text {
		g.t.Fatalf("the guide does not go on with\n%s\nbut with\n%q", text, g.steps[:min(1, len(g.steps))])
	}
	g.steps, g.names = g.steps[1:], nil
	for _, m := range nameIn.FindAllStringSubmatch(text, -1) {
		g.names = append(g.names, m[1]+m[2])
	}
}

func (g *guide) uses(name string) {
	g.names = slices.DeleteFunc(g.names, func(n string) bool { return n == name })
}

// says has a shell do what somebody types, where the program lies. Each person has a computer of their own.
func (g *guide) says(who, command string) *exec.Cmd {
	g.uses(command)
	if command == "./coop" {
		command = "exec " + stay(command)
	}
	c, home := exec.Command("sh", "-c", command), filepath.Join(g.dir, who)
	c.Dir = g.dir
	c.Env = append(os.Environ(), "COOP_HOME=", "HOME="+home, "XDG_DATA_HOME="+home, "XDG_CONFIG_HOME="+home, "DISPLAY=",
		"WAYLAND_DISPLAY=", "PATH="+filepath.Join(g.dir, "bin")+":"+os.Getenv("PATH"))
	return c
}

// opens has somebody start the program, and read the page to which their browser goes.
func (g *guide) opens(who string) (r *reader, runs *exec.Cmd) {
	g.t.Helper()
	runs = g.says(who, "./coop")
	return before(g.t, "", addressOf(g.t, runs)).reads(g.uses), runs
}

// copied is a computer to which somebody brought the program. Its systemd does whatever it is told.
func copied(t *testing.T) *guide {
	g := &guide{t: t, dir: shortDir(t)}
	for _, m := range stepOf.FindAllStringSubmatch(read(t, "docs/guide.md"), -1) {
		g.steps = append(g.steps, m[1])
	}
	b, err := os.ReadFile(program(t))
	if err == nil {
		err = os.WriteFile(filepath.Join(g.dir, "coop"), b, 0o600)
	}
	if err == nil {
		err = os.Mkdir(filepath.Join(g.dir, "bin"), 0o700)
	}
	if err == nil {
		err = os.WriteFile(filepath.Join(g.dir, "bin", "systemctl"), []byte("#!/bin/sh\n"), 0o700)
	}
	if err != nil {
		t.Fatal(err)
	}
	return g
}

// readers are three people who read the guide together.
type readers struct {
	*guide
	ana, bo, chi *reader
	lost         *exec.Cmd // what runs on Chiara's computer, until that is lost
	code         string    // of an invite with uses left
}

// TestGuideSteps does all that the guide for members says, in its order: three people, each with a browser in which no
// script runs, in front of their own program.
func TestGuideSteps(t *testing.T) {
	t.Parallel()
	p := &readers{guide: copied(t)}
	for _, part := range []func(){p.begin, p.invite, p.offer, p.pay, p.decide, p.look, p.keep, p.lose, p.settle} {
		part()
	}
	if len(p.names) > 0 || len(p.steps) > 0 {
		t.Errorf("nobody used %q, and nobody did the steps %q", p.names, p.steps)
	}
}

func (p *readers) begin() {
	p.step("Open a terminal where the copy lies, and make it a program: `chmod +x coop`")
	if out, err := p.says("ana", "chmod +x coop").CombinedOutput(); err != nil {
		p.t.Fatalf("%v: %s", err, out)
	}
	p.step("Start it: `./coop`")
	p.ana, _ = p.opens("ana")

	p.step("Press **Start one**.")
	p.ana.press("Start one")
	p.step("Say **Its name**, **What it counts in**, and **Your name**. What it counts in cannot be changed later.")
	p.ana.types("Its name", "Willow Street")
	p.ana.sees("What it counts in")
	p.ana.chooses("Hours")
	p.ana.types("Your name", "Ana")
	p.step("Press **Start it**.")
	p.ana.press("Start it")

	p.bo, _ = p.opens("bo")
	p.chi, p.lost = p.opens("chi")
	p.step("Paste it under **Code**, and press **Go on**. " +
		"Or press **Or show a picture of it**, and hold the picture before the camera of your computer.")
	code, _ := p.invited()
	p.bo.types("Code", code)
	p.bo.press("Go on")
	_, picture := p.invited()
	p.chi.press("Or show a picture of it")
	p.chi.types("A photo or a file with the square code", picture)
	p.chi.press("Read the picture")
	p.step("Say **Your name**, and press **Knock at the door**.")
	for name, r := range map[string]*reader{"Bo": p.bo, "Chiara": p.chi} {
		r.types("Your name", name)
		r.press("Knock at the door")
	}
	p.step("Leave the page open. It says four words, and the person who lets you in asks you for them. " +
		"That way nobody else can come in your place.")
	for _, r := range []*reader{p.bo, p.chi} {
		r.awaits("which four words")
	}

	p.step("On your first page, press **Write them down now**.")
	p.ana.open(p.ana.at)
	p.ana.press("Write them down now")
	p.step("Write them on paper, or print the page, and press **They are on paper**.")
	paper := p.ana.words()
	p.ana.press("They are on paper")
	p.step("Type the words for which it asks, and press **Take all 24 off this computer**.")
	for i, word := range paper {
		if asked := "Word " + strconv.Itoa(i+1); strings.Contains(says(p.ana.page), asked) {
			p.ana.types(asked, word)
		}
	}
	p.ana.press("Take all 24 off this computer")
}

// invited has Ana make an invite for one person, and returns its code and its picture.
func (p *readers) invited() (code, picture string) {
	p.t.Helper()
	p.ana.press("People")
	p.ana.press("Invite somebody")
	return p.makes("1")
}

// makes makes an invite on the page that is for that.
func (p *readers) makes(uses string) (code, picture string) {
	p.t.Helper()
	p.ana.types("For how many people", uses)
	p.ana.press("Make it")
	return strings.ReplaceAll(says(p.ana.of("codebox")), " ", ""), pictured(p.ana.of("qr"))
}

// pictured is a picture of a code that stands on a page, as a PNG.
func pictured(qr *html.Node) string {
	const scale, quiet = 4, 4
	all := image.NewGray(image.Rect(0, 0, 150*scale, 150*scale))
	draw.Draw(all, all.Bounds(), image.White, image.Point{}, draw.Src)
	for n := range qr.Descendants() {
		for _, run := range regexp.MustCompile(`M(\d+) (\d+)h(\d+)v1`).FindAllStringSubmatch(attribute(n, "d"), -1) {
			x, _ := strconv.Atoi(run[1])
			y, _ := strconv.Atoi(run[2])
			wide, _ := strconv.Atoi(run[3])
			draw.Draw(all, image.Rect((x+quiet)*scale, (y+quiet)*scale, (x+wide+quiet)*scale, (y+1+quiet)*scale), image.Black,
				image.Point{}, draw.Src)
		}
	}
	var b bytes.Buffer
	_ = png.Encode(&b, all) // to memory
	return b.String()
}

// words are the 24 that stand on the open page.
func (r *reader) words() (all []string) {
	r.t.Helper()
	for li := range r.of("paper").ChildNodes() {
		all = append(all, says(li))
	}
	if len(all) != 24 {
		r.t.Fatalf("these are not 24 words: %q", all)
	}
	return all
}

func (p *readers) invite() {
	p.step("Under **People**, press **Invite somebody**.")
	p.ana.press("People")
	p.ana.press("Invite somebody")
	p.step("Say **For how many people**, and press **Make it**.")
	p.code, _ = p.makes("2")
	p.step("Let them scan the picture, send them the text, or print the **Poster**.")
	p.ana.press("Poster")
	p.ana.sees("For 2 people")
	p.step("When they knock, you see them **At the door** on your first page. " +
		"Ask which four words stand on their screen, by voice.")
	p.ana.open(p.ana.at)
	for _, r := range []*reader{p.bo, p.chi} {
		p.ana.awaits(says(r.of("fingerprint")))
	}
	p.ana.sees("At the door")
	p.step("Only if yours are the same, press **They match: let in**.")
	p.ana.press("They match: let in")
	p.ana.press("They match: let in")
	p.bo.awaits("Nothing waits for you, Bo")
	p.chi.awaits("Nothing waits for you, Chiara")

	p.step("Under **Decisions**, press **Propose something**, and then **People become members**.")
	p.ana.press("Decisions")
	p.ana.press("Propose something")
	p.ana.press("People become members")
	p.step("Choose who, press **Look at it**, and **Open it**. Then all members [vote](#decide), and so do you.")
	p.ana.chooses("Bo")
	p.ana.chooses("Chiara")
	p.ana.press("Look at it")
	p.ana.press("Open it")
	p.ana.chooses("Yes")
	p.ana.press("Sign my vote")
	p.ana.sees("Passed")
}

func (p *readers) offer() {
	p.step("Under **Offers**, press **Offer or need something**.")
	p.bo.press("Offers")
	p.bo.press("Offer or need something")
	p.step("Write a **Title**. A **Price**, **More about it**, photos and a **Last day** are up to you.")
	p.bo.types("Title", "Bread")
	p.bo.types("Price", "1 hour")
	p.bo.types("More about it", "Baked on Fridays")
	p.bo.types("Add photos", string(nodetest.Picture(color.White)))
	p.bo.types("Last day", time.Now().AddDate(0, 0, 7).Format(time.DateOnly))
	p.step("Press **Put it up**. Others see it as soon as their computer hears of it.")
	p.bo.press("Put it up")

	p.step("Under **Offers**, type a word or two, and press **Search**.")
	p.chi.press("Offers")
	p.chi.awaits("Bread")
	p.chi.types("Search offers and needs", "friday")
	p.chi.press("Search")
	p.step("Press what you like. Under **Say something** you can ask, and everybody can answer: press **Say it**.")
	p.chi.press("Bread")
	p.chi.types("Say something", "Is there rye in it?")
	p.chi.press("Say it")
	p.chi.sees("Is there rye in it?")
}

func (p *readers) pay() {
	p.step("Beside an offer, press **Pay for this**; or press **Pay** on your first page, and say **Who gets it**.")
	p.chi.press("Pay for this")
	p.ana.open(p.ana.at)
	p.ana.press("Pay")
	p.ana.types("Who gets it", "Bo")
	p.step("Say **How much**, and press **Go on**. You see everything once more before you press **Sign and pay**.")
	for _, r := range []*reader{p.ana, p.chi} {
		r.types("How much", "1")
		r.press("Go on")
		r.press("Sign and pay")
	}
	p.step("Whoever gets it finds it on their first page. It is theirs when they press **Accept**.")
	p.bo.open(p.bo.at)
	for _, from := range []string{"Ana", "Chiara"} {
		p.bo.awaits(from + " pays you 1.00 hour")
		p.bo.beside(from + " pays you").press("Accept")
	}

	p.step("Press **Ask for payment**. Say **Who is to pay you** and **How much**, press **Go on**, and then **Sign and ask**.")
	p.bo.press("Ask for payment")
	p.bo.types("Who is to pay you", "Chiara")
	p.bo.types("How much", "2")
	p.bo.press("Go on")
	p.bo.press("Sign and ask")
	p.step("They press **Look and pay**, and then **Sign and pay**, or **Decline**.")
	p.chi.open(p.chi.at)
	p.chi.awaits("Bo asks you for 2.00 hours")
	p.chi.press("Look and pay")
	p.chi.sees("Decline")
	p.chi.press("Sign and pay")

	p.step("Under **Money**, press **Statement** to print what came and went. Or save it **For a spreadsheet**.")
	p.chi.press("Money")
	p.chi.press("Statement")
	p.chi.sees("Statement in hours", "−3.00")
	if file := p.chi.press("For a spreadsheet"); !strings.Contains(file, "Bo") {
		p.t.Errorf("the statement has no payment: %s", file)
	}
}

func (p *readers) decide() {
	p.step("Under **Decisions**, press **Begin a text**. Say its **Title**, write the first lines, and press **Begin it**.")
	p.bo.press("Decisions")
	p.bo.press("Begin a text")
	p.bo.types("Title", "House rules")
	p.bo.types("Write the first lines", "Close the door.\n\nLight off at ten.")
	p.bo.press("Begin it")
	p.step("The others find it there. Who changes something presses **Save it**.")
	p.ana.press("Decisions")
	p.ana.awaits("House rules")
	p.ana.press("House rules")
	p.ana.types("The text", "Close the door behind you.\n\nLight off at ten.")
	p.bo.types("The text", "Close the door.\n\nLight off at eleven.")
	p.ana.press("Save it")
	p.bo.press("Save it")
	p.ana.awaits("Light off at eleven.")
	p.ana.sees("behind you")
	p.step("When it is good, press **Propose it**, and choose what should change. Press **Look at it**, and then **Open it**.")
	p.ana.press("Propose it")
	p.ana.press("Ask what people think")
	p.ana.press("Look at it")
	p.ana.press("Open it")

	p.step("On your first page, press **Read and vote**.")
	p.chi.open(p.chi.at)
	p.chi.awaits("Read and vote")
	p.chi.press("Read and vote")
	p.step("Choose, say why if you like, and press **Sign my vote**. " +
		"Everybody sees your name with it, and you can change it while the vote is open.")
	p.chi.chooses("Yes")
	p.chi.types("Why, in a sentence or two", "It is cold.")
	p.chi.press("Sign my vote")
	p.chi.sees("Sign my new vote", "It is cold.")
}

func (p *readers) look() {
	p.step("Below a text, press **All versions, and who wrote which words**; beside an offer, press **Versions**.")
	p.chi.press("Offers")
	p.chi.press("Bread")
	p.chi.press("Versions")
	p.bo.press("All versions, and who wrote which words")
	p.step("Press one. It shows what it said then, with what is different now ~~struck out~~ or underlined.")
	p.bo.press("Ana, ")
	p.bo.sees("struck out", "underlined")
	p.step("To see it beside another one, press **Compare it with another version**, and then the other.")
	p.bo.press("Compare it with another version")
	p.bo.press("Bo, ")
	p.bo.sees("Beside another version")
	p.step("To have the text say that again, press **Bring this version back**. The other versions stay.")
	p.bo.press("Bring this version back")

	p.step("Press it. The **News** come each with the reason for which you are told.")
	p.bo.press("News")
	p.step("Under **Hear more or less**, choose how much you want to hear of one thing.")
	p.bo.press("Hear more or less")
	p.bo.press("All that is said there")
	p.bo.sees("You hear all of it")
	p.step("Press **I have seen it**, and the next time you see only what came since.")
	p.bo.press("I have seen it")
	p.bo.sees("Nothing new since")
	p.step("Press **Tell me** to have your browser say that something is new while you look at something else. " +
		"It says how much, and not what.")
	p.bo.sees("Tell me") // which a script shows; package web presses it

	p.step("Press it to see who was heard from when.")
	p.bo.awaits("Up to date")
	p.bo.press("Up to date")
	p.bo.sees("Reached now", "heard")

	p.step("On that same page, press **Share by a USB stick**.")
	p.bo.press("Share by a USB stick")
	p.step("Press **Save my file**, and put it on the stick.")
	file := p.bo.press("Save my file")
	p.step("On the other computer, choose the **Files on the stick** and press **Read them**. " +
		"Then leave that computer's file for the way back.")
	p.ana.open(p.ana.at + "/sync/stick")
	p.ana.types("Files on the stick", file)
	p.ana.press("Read them")
	p.ana.sees("It has nothing new.") // these two share a network
}

func (p *readers) keep() {
	p.step("Press the name of your computer, below your own, and then **Save a backup**.")
	p.bo.computer()
	backup := p.bo.press("Save a backup")
	p.step("Put the file on another disk. Nobody opens it without your 24 words, so keep the paper elsewhere.")
	p.bo.open(p.bo.at + "/words")
	paper := strings.Join(p.bo.words(), " ")

	p.step("Press **Put a backup back**.")
	again, _ := p.opens("bo-again")
	again.press("Put a backup back")
	p.step("Type **Your 24 words**, choose **The file with your backup**, and press **Put it back**.")
	again.types("Your 24 words", paper)
	again.types("The file with your backup", backup)
	again.press("Put it back")
	again.awaits("Up to date")
	again.sees("Bo")
}

// computer opens the page of the computer before somebody.
func (r *reader) computer() {
	r.t.Helper()
	r.press(says(r.of("here")))
}

func (p *readers) lose() {
	p.step("Press the name of the computer before you. Under **Your computers**, press **Take it out** beside the other, " +
		"and then **Take it out for ever**.")
	p.bo.computer()
	p.bo.awaits("in use")
	p.bo.sees("Your computers")
	other := p.bo.beside("in use")
	other.press("Take it out")
	other.press("Take it out for ever")
	other.sees("taken out")

	p.step("Ask any member for a code, and open Coop on another computer. Press **Come back**.")
	p.chi.open(p.chi.at + "/words")
	paper := strings.Join(p.chi.words(), " ")
	_ = p.lost.Process.Kill()
	p.chi, _ = p.opens("chi-again")
	p.chi.press("Come back")
	p.step("Paste the **Code**, and press **Go on**.")
	p.chi.types("Code", p.code)
	p.chi.press("Go on")
	p.step("Say **What you call this computer**, type **Your 24 words**, and press **Knock at the door**.")
	p.chi.types("What you call this computer", "new laptop")
	p.chi.types("Your 24 words", paper)
	p.chi.press("Knock at the door")
	p.chi.awaits("−3.00") // what she had
}

func (p *readers) settle() {
	p.step("To change that, press the name of your computer. Choose **Coop runs whenever you are logged in**, " +
		"or **Coop is in the menu of this computer**, and press **Keep it so**.")
	p.bo.open(p.bo.at)
	p.bo.computer()
	p.bo.chooses("Coop runs whenever you are logged in")
	p.bo.chooses("Coop is in the menu of this computer")
	p.bo.press("Keep it so")
	for _, file := range []string{"applications/coop.desktop", "systemd/user/coop-default.service"} {
		if _, err := os.Stat(filepath.Join(p.dir, "bo", file)); err != nil {
			p.t.Error(err)
		}
	}
	p.step("For somebody else in your home, or for a second co-op of yours, press **Who uses this computer**, " +
		"and then **Somebody else, or another co-op**. Each has a window of its own.")
	p.bo.press("Who uses this computer")
	p.bo.press("Somebody else, or another co-op")
	p.bo.sees("Start a co-op")
	p.step("A household can also share one account, and has one vote together: under **Your computers**, " +
		"press **Add another** for each computer of who lives there.")
	p.bo.open(p.bo.at)
	p.bo.computer()
	p.bo.sees("Your computers")
	p.bo.press("Add another")
	p.bo.sees("For another computer of yours")

	p.step("Press the name of your computer. At the end of that page, choose to take your co-op off this computer: " +
		"you see what would be lost.")
	p.bo.computer()
	p.bo.press("Take Willow Street off this computer")
	p.bo.sees("Your 24 words are still on this computer.")
	p.step("Type the name of the co-op, and press **Take it off this computer**.")
	p.bo.types("To show that you mean it", "Willow Street")
	p.bo.press("Take it off this computer")
	p.bo.sees("It is off this computer")
}
