package web

// homeRoutes lists the pages of the Home section.
var homeRoutes = []page{
	{"/", home, homeActs},
	{"/news", news, acts{"seen": sawNews, "hear": hear}},
}
