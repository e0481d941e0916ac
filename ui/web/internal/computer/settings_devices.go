package computer

import (
	"slices"
	"time"

	"coop/node/service/computer"
	"coop/node/service/peers"
	"coop/node/service/tellers"
	"coop/ui/api"
	"coop/ui/api/computerapi"
	"coop/ui/api/peopleapi"
	"coop/ui/web/internal/kit"
)

// deviceList holds the user's devices, for the template "computers".
type deviceList struct {
	Rows []deviceRow

	// Misses is set if confirmations have stopped for lack of the user's teller device. No other device can take
	// over then, because the handover itself would need confirming.
	Misses bool
	Missed string // the name of that device, if no other teller is missing

	HasTeller  bool // whether one of the devices is a teller
	TellerHere bool // whether this computer is a teller
	HasOther   bool // whether a device other than this computer is in use
}

// deviceRow is one of the user's devices, and what can be done with it.
type deviceRow struct {
	peopleapi.Device
	Added       time.Time          // when it was added to the account, or zero if that is not known
	CanTakeOver bool               // whether it can become the teller in place of another of the user's devices
	Successors  []peopleapi.Device // if it is a teller, the devices that could take over when it is removed
	Blocked     bool               // whether a successor would not get confirmations going; see deviceList.Misses
	Selected    bool               // whether its removal form starts open
	KeepsPhrase bool               // see [computer.PhraseKeeper]
}

// deviceInUse is the state of a [peopleapi.Device] that may sign.
const deviceInUse = "in use"

func listDevices(pr *api.Presenter) (deviceList, error) {
	own, err := computerapi.DevicesRoute.Answer(pr, api.Nothing{})
	list := deviceList{
		Misses: tellers.MissesOwnDevice(pr.View),

		HasTeller: slices.ContainsFunc(own.Devices, func(d peopleapi.Device) bool { return d.Teller }),
	}
	if missed, ok := tellers.MissedComputer(pr.View); ok {
		list.Missed = missed.Name
	}
	for i, device := range own.Devices {
		own.Devices[i].Name = peers.NameOfDevice(pr.View, device.Key)
	}
	keeper, hasKeeper := computer.PhraseKeeper(pr.View)
	for _, device := range own.Devices {
		active := device.State == deviceInUse
		row := deviceRow{Device: device, Blocked: list.Misses, KeepsPhrase: hasKeeper && device.Key == keeper}
		if ref, ok := pr.Coop.History().IntroducedBy(device.Key); ok {
			row.Added = time.UnixMilli(pr.Coop.History().At(ref).Time)
		}
		row.CanTakeOver = active && list.HasTeller && !list.Misses && !device.Teller && !device.Phone
		if device.Teller {
			row.Successors = slices.DeleteFunc(slices.Clone(own.Devices), func(other peopleapi.Device) bool {
				return other.Key == device.Key || other.State != deviceInUse
			})
			// A phone is offered only if nothing else could take over from a lost teller.
			isPhone := func(d peopleapi.Device) bool { return d.Phone }
			if computers := slices.DeleteFunc(slices.Clone(row.Successors), isPhone); len(computers) > 0 {
				row.Successors = computers
			}
		}
		list.Rows = append(list.Rows, row)
		list.TellerHere = list.TellerHere || (device.Here && device.Teller)
		list.HasOther = list.HasOther || (active && !device.Here)
	}
	return list, err
}

// lostDevicePage is the data of the page that lists what to do after losing a device.
type lostDevicePage struct {
	Devices  deviceList         // without this computer, which cannot be the lost one
	Invites  []peopleapi.Invite // the user's open invitations, whose codes may be on the lost device
	HasSpare bool               // whether the user has a spare recovery phrase
}

// showLostDevice opens the removal form of the device whose key is in the query parameter "device", or of the only
// other device.
func showLostDevice(pr *api.Presenter, r *kit.Request) (out kit.Page, err error) {
	var d lostDevicePage
	if d.Devices, err = listDevices(pr); err != nil {
		return out, err
	}
	rows := slices.DeleteFunc(d.Devices.Rows, func(row deviceRow) bool { return row.Here })
	for i, row := range rows {
		rows[i].CanTakeOver = false
		rows[i].Selected = len(rows) == 1 || row.Key.String() == r.Query("device")
	}
	d.Devices.Rows = rows
	keys, err := computerapi.KeysRoute.Answer(pr, api.Nothing{})
	if err != nil {
		return out, err
	}
	d.HasSpare = keys.Spare
	open, err := peopleapi.InvitesRoute.Whole(pr, peopleapi.InvitesRequest{State: "open"})
	d.Invites = slices.DeleteFunc(open.Invites, func(i peopleapi.Invite) bool { return i.By.ID != pr.Me.ID })
	return kit.Page{Template: "lost", Title: "Lost or stolen device", Data: d, Live: "computers codes"}, err
}

func removeDevice(r *kit.Request) (string, error) {
	return r.SignAndConfirm(computer.RevokeDevice{
		Device: r.Typed("device"), SeatTo: r.Typed("seat"), Words: r.Typed("words"), Here: r.Typed("here") != "",
	}, r.Say("The device has been removed from your account."), "")
}

// moveTellerRole makes another of the user's devices the teller.
func moveTellerRole(r *kit.Request) (string, error) {
	_, err := r.Do(computer.PassSeat{To: r.Typed("device"), Words: r.Typed("words")})
	return "#devices", err
}

func wordLostDeviceTask(f kit.Frame, c *kit.TaskCard) {
	c.Title = f.Say("{0} can still act in your name", f.Quote(c.Device.Name))
	c.Text = f.Say("If this device was lost or stolen, remove it so that no one can use it to pay or vote as you.")
	c.Path = "/computer/lost?device=" + c.Device.Key.String()
	c.Action, c.DismissLabel = f.Say("Remove device…"), f.Say("I still have it")
}
