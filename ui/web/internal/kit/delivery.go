package kit

import (
	"html/template"

	"coop/node/service/peers"
	"coop/ui/api"
)

// deliveryMark says where a change is. It is not a template, because that would be slow in a long list.
func (v Translator) deliveryMark(d api.Delivery) template.HTML {
	mark := func(icon string, text template.HTML) template.HTML {
		class := template.HTML("state delivery")
		if d.Waits() {
			class += " pencil"
		}
		return `<span class="` + class + `">` + Icon(icon) + `<span>` + text + `</span></span>`
	}
	switch state := peers.Delivery(d.State); {
	case state == "":
		return ""
	case state == peers.DeliverySaved:
		return mark("check", v.Say("Saved on this computer"))
	case state == peers.DeliveryUnsent:
		return mark("circle-dashed", v.Say("Not delivered yet"))
	case state == peers.DeliverySending:
		return mark("refresh-cw", v.Say("Sending…"))
	case state == peers.DeliveryUnknown:
		return mark("clock", v.Say("Delivery not known yet"))
	case state != peers.DeliveryReached:
		return mark("stamp", v.Say("Confirmed"))
	case d.Pending:
		return mark("check", v.Say("Reached others, not confirmed yet"))
	case d.To.Name != "":
		return mark("check", v.Say("Reached {0}", Isolated(d.To.Name)))
	}
	return mark("check", v.Say("Reached others"))
}

// waitingMark is like [Translator.deliveryMark], but empty unless the change is still on its way.
func (v Translator) waitingMark(d api.Delivery) template.HTML {
	if !d.Waits() {
		return ""
	}
	return v.deliveryMark(d)
}
