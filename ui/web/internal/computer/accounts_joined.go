package computer

import "coop/ui/web/internal/kit"

// accountIn returns an account on this computer in a co-op of the given name, or nil.
func accountIn(r *kit.Request, coopName string) *Home {
	host, err := hostOf(r)
	if err != nil {
		return nil
	}
	for _, home := range host.Homes() {
		if home.Coop == coopName && home.Person != "" {
			return &home
		}
	}
	return nil
}
