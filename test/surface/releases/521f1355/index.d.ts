import { Context, Hono } from 'hono';

declare const brand: unique symbol;
declare const comments: {
	lists: {
		newest: string;
		older: string;
		noOlder: string;
		find: string;
		showAll: string;
	};
	moderation: {
		lists: string;
		list: {
			pending: string;
			spam: string;
			approved: string;
			deleted: string;
		};
		empty: {
			pending: string;
			spam: string;
			approved: string;
			deleted: string;
		};
		searchOlder: string;
		actions: {
			approve: string;
			spam: string;
			notSpam: string;
			delete: string;
			hold: string;
			restore: string;
		};
		toTicked: string;
		toOne: string;
		several: string;
		all: {
			other: string;
		};
		tick: string;
		done: {
			approved: {
				one: string;
				other: string;
			};
			pending: {
				one: string;
				other: string;
			};
			spam: {
				one: string;
				other: string;
			};
			deleted: {
				one: string;
				other: string;
			};
		};
		undone: string;
		changed: {
			one: string;
			other: string;
		};
		gone: {
			one: string;
			other: string;
		};
		failed: {
			one: string;
			other: string;
		};
		nothingTicked: string;
		undo: string;
		reply: string;
		findIn: {
			pending: string;
			spam: string;
			approved: string;
			deleted: string;
		};
		findWhat: string;
		found: {
			other: string;
		};
		notFound: string;
		notFoundFromHere: string;
		nothingNow: string;
		refused: string;
		unsettled: string;
		unread: {
			one: string;
			other: string;
		};
		on: string;
		unreadPost: string;
		deletedPost: string;
		unpublishedPost: string;
		whole: {
			one: string;
			other: string;
		};
		original: string;
		email: string;
		website: string;
		ipAddress: string;
		findOthers: string;
		findOthersWith: string;
		viewOnBlog: string;
		inReplyTo: string;
		erase: string;
		decided: {
			approved: string;
			pending: string;
			spam: string;
			deleted: string;
		};
		decidedThenChanged: {
			approved: string;
			pending: string;
			spam: string;
			deleted: string;
		};
		byCheck: string;
		byAuthor: string;
		unchecked: string;
		ofOlderText: string;
		honeypot: string;
		stamp: {
			young: string;
			old: string;
			absent: string;
			forged: string;
		};
		said: {
			ham: string;
			spam: string;
			discard: string;
		};
		notJudged: string;
		onlyLogged: {
			approved: string;
			pending: string;
			spam: string;
			discard: string;
		};
		report: {
			due: {
				spam: string;
				ham: string;
			};
			done: {
				spam: string;
				ham: string;
			};
			"given up": {
				spam: string;
				ham: string;
			};
		};
		toldLate: string;
		late: string;
	};
	accounts: {
		roles: {
			author: string;
			editor: string;
			admin: string;
		};
		notices: {
			role: string;
			end: string;
			close: string;
		};
		unsettled: string;
		link: string;
		elsewhere: string;
		facts: {
			active: string;
			invited: string;
			closed: string;
		};
		setAside: string;
		isYou: string;
		reopen: string;
		change: string;
		role: string;
		changeRole: string;
		newPassword: string;
		newLink: string;
		endSessions: string;
		close: string;
		invite: {
			title: string;
			what: string;
			name: string;
			nameHint: string;
			do: string;
		};
		noAccount: string;
		ownAccount: string;
		chooseRole: string;
		pageChanged: string;
	};
	join: {
		title: string;
		what: string;
		away: string;
		dead: {
			title: string;
			why: string;
			mend: string;
		};
	};
	tokens: {
		what: string;
		revoked: string;
		made: string;
		unsettled: string;
		none: string;
		facts: {
			made: string;
			unused: string;
			used: string;
			expires: string;
		};
		revoke: string;
		revokeWhich: string;
		create: string;
		name: string;
		nameHint: string;
		access: string;
		scopes: {
			read: string;
			write: string;
			admin: string;
		};
		expires: string;
		lives: {
			never: string;
			month: string;
			year: string;
		};
		createIt: string;
		isGone: string;
		sentBefore: string;
	};
	erasing: {
		counts: {
			accounts: {
				one: string;
				other: string;
			};
			posts: {
				one: string;
				other: string;
			};
			revisions: {
				one: string;
				other: string;
			};
			drafts: {
				one: string;
				other: string;
			};
			comments: {
				one: string;
				other: string;
			};
			files: {
				one: string;
				other: string;
			};
		};
		nothingMore: string;
		kinds: {
			post: string;
			comment: string;
			person: string;
		};
		erasedBefore: {
			post: string;
			comment: string;
			person: string;
		};
		unsettled: string;
		what: string;
		who: string;
		erases: string;
		erasesAccounts: string;
		postsStay: {
			one: string;
			other: string;
		};
		withPosts: string;
		word: string;
		type: string;
		notYet: string;
		erase: string;
		cancel: string;
		done: string;
		soFar: string;
		soFarWhat: string;
		by: string;
		mayReturn: string;
		again: string;
		cameBack: {
			one: string;
			other: string;
		};
		noneCameBack: string;
		notFound: string;
		pageChanged: string;
		isGone: string;
		own: string;
	};
};
declare const desk: {
	editor: {
		write: string;
		edit: string;
		conflicts: string;
		settle: {
			one: string;
			other: string;
		};
		firstWords: string;
		firstWordsImport: string;
		refused: string;
		otherWriter: string;
		withoutScript: string;
		title: string;
		text: string;
		about: string;
		tags: string;
		tagsHint: string;
		address: string;
		addressHint: string;
		date: string;
		dateHint: string;
		kind: string;
		post: string;
		postHint: string;
		page: string;
		pageHint: string;
		ownKindHint: string;
		lostKindHint: string;
		yes: string;
		no: string;
		byline: string;
		rare: string;
		relations: string;
		relationsHint: string;
		aliases: string;
		aliasesHint: string;
		showInMenu: string;
		othersNow: {
			one: string;
			other: string;
		};
		othersBefore: {
			one: string;
			other: string;
		};
		previewSaved: string;
		previewTyped: string;
	};
	textFields: {
		summary: {
			label: string;
			hint: string;
		};
	};
	bar: {
		posts: string;
		history: string;
		more: string;
		read: string;
		from: string;
		previewLink: string;
		previewLinkUntil: string;
		related: string;
		erase: string;
		preview: string;
		previewTab: string;
		shelves: {
			new: string;
			draft: string;
			scheduled: string;
			published: string;
			deleted: string;
		};
		acts: {
			saveDraft: string;
			publish: string;
			update: string;
			backToDraft: string;
			unpublish: string;
			restore: string;
			delete: string;
			withdraw: string;
		};
		withdrawHint: string;
	};
	saves: {
		scheduled: string;
		published: string;
		updated: string;
		deleted: string;
		draft: string;
		you: string;
		somebody: string;
		saver: string;
		saverOnly: string;
		merged: string;
		conflict: string;
		pending: string;
		cameIn: string;
		cameInConflict: string;
		lostAddress: string;
	};
	unsaved: {
		untitled: string;
		unfinished: string;
		different: string;
		saved: string;
		notSaved: string;
		typed: string;
		discard: string;
		lastTyped: string;
		lastTypedPublished: string;
		backToSaved: string;
		backToPublished: string;
		offered: string;
		offeredOld: string;
		continue: string;
		putAside: string;
		earlier: string;
	};
	posts: {
		title: string;
		newPost: string;
		shelves: string;
		draft: string;
		scheduled: string;
		published: string;
		deleted: string;
		conflict: string;
		empty: {
			draft: string;
			scheduled: string;
			published: string;
			deleted: string;
			conflict: string;
		};
		notFound: string;
		unsaved: string;
		newText: string;
		changes: string;
		olderTexts: string;
		discarded: string;
		find: string;
		search: string;
		kind: string;
		both: string;
		onlyPosts: string;
		onlyPages: string;
		mine: string;
		show: string;
		appears: string;
		publishedAt: string;
		savedAt: string;
		by: string;
		page: string;
		conflicts: {
			one: string;
			other: string;
		};
		read: string;
		readPost: string;
		preview: string;
		previewPost: string;
		storeAway: string;
		unread: {
			one: string;
			other: string;
		};
		searched: {
			other: string;
		};
		first: string;
		more: string;
		further: string;
	};
	writing: {
		today: string;
		time: string;
		schedule: string;
		publish: string;
		preview: string;
		asReaders: string;
		openPage: string;
		words: {
			one: string;
			other: string;
		};
		saving: string;
		saved: string;
		notSavedYet: string;
		notSaved: string;
		keptUnsaved: string;
		keptHere: string;
		keepsNoCopy: string;
		tryNow: string;
		saveAnyway: string;
		serverRefuses: string;
		seeBelow: string;
		notSavedWhy: string;
		signedOut: string;
		unreachable: string;
		storeAway: string;
		menuUnchanged: string;
		tryLater: string;
		heading: string;
		bold: string;
		italic: string;
		link: string;
		list: string;
		numbers: string;
		quote: string;
		code: string;
		table: string;
		column: string;
		tableKeys: string;
		files: string;
		picture: string;
		pictureHow: string;
		cover: string;
		coverWhat: string;
		whatItShows: string;
		whatItShowsHint: string;
		done: string;
		leaveOut: string;
		tryAgain: string;
		picturesLost: string;
		pictureFrom: string;
		pictureStays: string;
		noAnswer: string;
		leaveThere: string;
	};
};
declare const english: {
	frame: {
		skip: string;
		menu: string;
		archive: string;
		tags: string;
		about: string;
		subscribe: string;
		pageTitle: string;
	};
	unnamed: {
		tagline: string;
		colophon: string;
	};
	searchBox: {
		field: string;
		send: string;
	};
	sidebar: {
		label: string;
		about: string;
		tags: string;
		stuff: string;
		spam: string;
		colophon: string;
		allTags: {
			other: string;
		};
		killed: {
			one: string;
			other: string;
		};
		killedSince: {
			one: string;
			other: string;
		};
		killedBy: {
			one: string;
			other: string;
		};
		killedSinceBy: {
			one: string;
			other: string;
		};
	};
	about: {
		description: string;
		colophon: string;
	};
	list: {
		posts: {
			one: string;
			other: string;
		};
		comments: {
			one: string;
			other: string;
		};
		continueReading: string;
		page: string;
		pages: string;
		pageOf: string;
		newer: string;
		older: string;
	};
	archive: {
		description: string;
		empty: string;
		year: string;
		from: {
			one: string;
			other: string;
		};
		allYears: string;
		allOf: string;
	};
	tags: {
		description: string;
		empty: string;
		all: string;
		about: {
			one: string;
			other: string;
		};
		feed: string;
	};
	subscribe: {
		toTag: string;
		description: string;
		tagOnSite: string;
		what: string;
		address: string;
		readers: string;
		formats: string;
		tagFeeds: string;
		allPosts: string;
	};
	post: {
		by: string;
		from: string;
		contents: string;
		related: string;
		beside: string;
		previous: string;
		next: string;
		yes: string;
		backToText: string;
		preview: string;
	};
	cards: {
		video: string;
		map: string;
		post: string;
	};
	marks: {
		note: string;
		tip: string;
		important: string;
		warning: string;
		caution: string;
		done: string;
		toDo: string;
	};
	relations: {
		part: string;
		partNumber: string;
		moreOf: string;
		previousPart: string;
		nextPart: string;
		parts: string;
		alsoIn: string;
		mentionedIn: string;
		how: string;
		types: {
			answers: string;
			cites: string;
		};
		earlier: {
			one: string;
			other: string;
		};
	};
	comments: {
		title: string;
		unread: string;
		first: string;
		more: string;
		anonymous: string;
		author: string;
		notShown: string;
		reply: string;
		replyTo: string;
		inReplyTo: string;
		inReplyElsewhere: string;
		edit: string;
		deleted: string;
		held: string;
		published: string;
		feed: string;
		feedEntry: string;
	};
	form: {
		title: string;
		name: string;
		email: string;
		emailHint: string;
		website: string;
		comment: string;
		markdown: string;
		leaveEmpty: string;
		send: string;
		save: string;
		preview: string;
		writer: string;
	};
	mail: {
		want: string;
		wantHint: string;
		title: string;
		question: string;
		on: string;
		off: string;
		offHere: string;
		stopHere: string;
		stop: string;
		comment: string;
		published: string;
		confirm: string;
		notAsked: string;
		answered: string;
		leave: string;
	};
	faults: {
		summary: string;
		author: string;
		email: string;
		url: string;
		body: string;
		tooLong: {
			one: string;
			other: string;
		};
		longComment: string;
		lostParent: string;
		alreadyDeleted: string;
		notStored: string;
		notStoredNow: string;
		notSaved: string;
		manyComments: {
			other: string;
		};
		manyEdits: {
			other: string;
		};
		manyPreviews: {
			other: string;
		};
	};
	edit: {
		title: string;
		until: string;
		back: string;
		delete: string;
		deleteWhat: string;
		deleteIt: string;
		closed: string;
		closedWhy: string;
		gone: string;
		goneWhy: string;
		unsaved: string;
	};
	search: {
		title: string;
		titleOf: string;
		description: string;
		site: string;
		nothing: string;
		found: {
			one: string;
			other: string;
		};
		loose: string;
		meant: string;
		noMore: string;
		better: string;
		more: string;
		hints: string;
		hintsAfter: string;
		elsewhere: string;
		unread: {
			one: string;
			other: string;
		};
		reading: {
			other: string;
		};
		readingOf: {
			one: string;
			other: string;
		};
		tooLong: {
			other: string;
		};
		storeAway: string;
		starting: string;
		busy: string;
	};
	missing: {
		title: string;
		heading: string;
		text: string;
		goneTitle: string;
		goneHeading: string;
		goneText: string;
		browse: string;
		newest: string;
	};
	away: {
		copy: string;
		copyOf: string;
		title: string;
		text: string;
		meanwhile: string;
	};
	errors: {
		400: {
			title: string;
			text: string;
		};
		403: {
			title: string;
			text: string;
		};
		405: {
			title: string;
			text: string;
		};
		413: {
			title: string;
			text: string;
		};
		429: {
			title: string;
			text: string;
		};
		500: {
			title: string;
			text: string;
		};
		503: {
			title: string;
			text: string;
		};
		other: {
			title: string;
			text: string;
		};
		frontPage: string;
	};
	welcome: {
		running: string;
		setUp: string;
		empty: string;
		firstPost: string;
		isYours: string;
		write: string;
		import: string;
		importWhat: string;
	};
	scripts: {
		cancelReply: string;
		remember: string;
		copy: string;
		copied: string;
		selected: string;
		selectedByHand: string;
	};
};
declare const entrance: {
	frame: {
		skip: string;
		menu: string;
		waiting: string;
		conflicts: string;
		viewBlog: string;
		account: string;
		signOut: string;
		settings: string;
		pages: string;
	};
	visitorBar: {
		label: string;
		edit: string;
		newPost: string;
		comments: string;
	};
	menu: {
		overview: {
			label: string;
		};
		posts: {
			label: string;
		};
		library: {
			label: string;
		};
		media: {
			label: string;
		};
		comments: {
			label: string;
		};
		settings: {
			label: string;
		};
		appearance: {
			label: string;
		};
		kinds: {
			label: string;
			about: string;
		};
		import: {
			label: string;
			about: string;
		};
		people: {
			label: string;
			about: string;
		};
		tokens: {
			label: string;
			about: string;
		};
		erasing: {
			label: string;
			about: string;
		};
		sites: {
			label: string;
			about: string;
		};
		cluster: {
			label: string;
			about: string;
		};
		account: {
			label: string;
		};
	};
	roles: {
		author: string;
		editor: string;
		admin: string;
	};
	overview: {
		title: string;
		mayEdit: string;
		mayWrite: string;
		newPost: string;
		nothing: string;
		unsaved: string;
		conflicts: string;
		waiting: string;
		storeAway: string;
		noBackup: string;
		published: string;
		drafts: string;
		scheduled: string;
		comments: string;
		spam: string;
	};
	again: {
		passwords: string;
		send: string;
		signedOut: string;
		away: string;
		signedOutWhat: string;
		awayWhat: string;
		filesSignedOut: string;
		filesAway: string;
		forbidden: string;
		forbiddenWhat: string;
		overview: string;
	};
	setup: {
		title: string;
		what: string;
		blog: string;
		blogHint: string;
		language: string;
		name: string;
		nameHint: string;
		password: string;
		start: string;
		away: string;
		closed: string;
		none: string;
		wrong: string;
		used: string;
		expired: string;
	};
	names: {
		account: string;
		accountHint: string;
	};
	account: {
		title: string;
		profileDone: string;
		passwordDone: string;
		sessionDone: string;
		refused: string;
		who: string;
		about: string;
		displayName: string;
		email: string;
		emailHint: string;
		emailHintTold: string;
		url: string;
		save: string;
		password: string;
		passwordWhat: string;
		oldPassword: string;
		newPassword: string;
		changePassword: string;
		wait: {
			one: string;
			other: string;
		};
		notYours: string;
		gone: string;
		sessions: string;
		sessionsUnread: string;
		thisOne: string;
		since: string;
		signOut: string;
		signOutOf: string;
		signOutAll: string;
		browserOn: string;
		someBrowserOn: string;
		unknownBrowser: string;
	};
	fields: {
		passwordHint: {
			other: string;
		};
		again: string;
		refused: string;
		weakPassword: string;
	};
	faults: {
		empty: string;
		tooLong: {
			one: string;
			other: string;
		};
		bytes: {
			other: string;
		};
		most: {
			other: string;
		};
		webAddress: string;
		path: string;
		choice: string;
		slug: string;
		slugLetters: string;
		alias: string;
		accountName: {
			other: string;
		};
		ownName: string;
		taken: string;
		passwordShort: {
			other: string;
		};
		passwordsDiffer: string;
		accountLetters: string;
		email: string;
		relationHow: string;
		relationTo: string;
		relationPlace: string;
		fileEmpty: string;
		role: string;
		othersText: string;
		unsignedText: string;
		otherWriter: string;
		storeSlow: string;
		storeAway: string;
		storeBusy: string;
		tooLarge: string;
		notMedia: string;
		notMediaKind: string;
		cutOff: string;
		timeZone: string;
		year: string;
		wholeNumber: string;
		linkName: string;
		linkAddress: string;
		pictureAddress: string;
		siteName: {
			other: string;
		};
		siteAddress: string;
		language: string;
		siteTaken: string;
	};
	uploading: {
		broken: string;
		signedOut: string;
		empty: string;
		tooLarge: string;
		refused: string;
	};
	login: {
		title: string;
		name: string;
		password: string;
		signIn: string;
		noAccount: string;
		forgotten: string;
		notices: {
			out: string;
			here: string;
			ended: string;
			ready: string;
		};
		waitSeconds: {
			one: string;
			other: string;
		};
		waitMinutes: {
			other: string;
		};
		noName: string;
		wrong: string;
		away: string;
		elsewhere: {
			title: string;
			why: string;
			mend: string;
		};
	};
};
declare const moving: {
	importing: {
		impossible: string;
		last: string;
		report: string;
		reportOf: string;
		begins: string;
		underWay: string;
		amounts: {
			posts: {
				other: string;
			};
			comments: {
				other: string;
			};
			"files read": {
				other: string;
			};
			"MiB read": {
				other: string;
			};
		};
		amountsOf: {
			posts: {
				other: string;
			};
			comments: {
				other: string;
			};
			"files read": {
				other: string;
			};
			"MiB read": {
				other: string;
			};
		};
		barOf: string;
		goesOn: string;
		failed: string;
		failedHalfway: string;
		done: string;
		newPosts: {
			one: string;
			other: string;
		};
		newComments: {
			one: string;
			other: string;
		};
		changed: {
			other: string;
		};
		asBefore: {
			other: string;
		};
		notImported: {
			other: string;
		};
		viewBlog: string;
		allPosts: string;
		what: string;
		pictures: string;
		oldSite: string;
		oldSiteHint: string;
		encoding: string;
		encodingHint: string;
		file: string;
		import: string;
		chooseFirst: string;
		where: string;
		sources: {
			wordpress: string;
			blogger: string;
			ghost: string;
			disqus: string;
			markdown: string;
			tumblr: string;
			livejournal: string;
			medium: string;
			substack: string;
			notion: string;
			database: string;
			feed: string;
			ringpost: string;
		};
		anyOther: string;
		take: string;
		takeWhat: string;
		download: string;
	};
	importScript: {
		tooLarge: string;
		sending: string;
	};
	library: {
		taken: string;
		what: string;
		none: string;
		older: string;
		noSites: string;
		noAccounts: string;
		words: string;
		site: string;
		allSites: string;
		show: string;
		firstSites: {
			other: string;
		};
		showHere: string;
		showHereWhich: string;
		shownHere: string;
		shownHereWhich: string;
		chooseSite: string;
		notSearched: string;
		noSite: string;
		noPost: string;
		notThere: string;
		atHomeHere: string;
		notAtHome: string;
		noAccount: string;
	};
	carried: {
		library: string;
		saved: string;
		notShown: string;
		notSeen: string;
		seen: string;
		title: string;
		titleHint: string;
		titleHintHome: string;
		summary: string;
		summaryHint: string;
		summaryHintHome: string;
		tags: string;
		tagsHint: string;
		save: string;
		remove: string;
		showAgain: string;
	};
	relations: {
		title: string;
		back: string;
		read: string;
		none: string;
		what: string;
		unfinished: string;
		notWritten: string;
		around: string;
		types: {
			mentions: string;
			cites: string;
			answers: string;
			"part of": string;
			"translation of": string;
		};
	};
	cluster: {
		backup: string;
		lastBackup: string;
		listsChecked: string;
		siblingsMerged: string;
		healed: string;
		never: string;
		upkeep: string;
		answers: string;
		silent: string;
		settledAlone: string;
		settled: string;
		unsettled: string;
		notWhole: string;
		away: string;
		wasAway: {
			one: string;
			other: string;
		};
		noReport: string;
		findings: string;
		needsHand: string;
		nodes: string;
		times: string;
		columns: {
			node: string;
			riak: string;
			ping: string;
			reads: string;
			writes: string;
			lately: string;
		};
		noAnswer: string;
		noRequests: string;
		tooFew: string;
		notTold: string;
		counters: string;
		owners: string;
		onOneDisk: string;
		onTheRing: string;
		transfers: string;
		noOwners: string;
		ownersLate: string;
		share: string;
		ofAway: {
			other: string;
		};
		unseen: {
			other: string;
		};
		ring: {
			other: string;
		};
		partitions: string;
	};
};
declare const presetNames: readonly [
	"quiet",
	"magazine",
	"workshop",
	"poster",
	"letter"
];
declare const rareNames: readonly [
	"tagNames",
	"relations",
	"carries",
	"withdrawn",
	"type",
	"data"
];
declare const site: {
	settings: {
		title: {
			label: string;
		};
		tagline: {
			label: string;
			hint: string;
		};
		about: {
			label: string;
			hint: string;
		};
		aboutPicture: {
			label: string;
			hint: string;
		};
		stuff: {
			label: string;
			hint: string;
		};
		menu: {
			label: string;
			hint: string;
		};
		colophon: {
			label: string;
			hint: string;
		};
		spamSince: {
			label: string;
			hint: string;
		};
		spamBefore: {
			label: string;
			hint: string;
		};
		language: {
			label: string;
			hint: string;
		};
		timeZone: {
			label: string;
			hint: string;
		};
	};
	settingsPage: {
		save: string;
		saved: string;
		refused: string;
	};
	appearance: {
		saved: string;
		themeTaken: string;
		preview: string;
		save: string;
		theme: string;
		themes: {
			quiet: {
				label: string;
				hint: string;
			};
			magazine: {
				label: string;
				hint: string;
			};
			workshop: {
				label: string;
				hint: string;
			};
			poster: {
				label: string;
				hint: string;
			};
			letter: {
				label: string;
				hint: string;
			};
		};
		accent: string;
		ownColour: string;
		ownColourHint: string;
		colour: string;
		fonts: string;
		fontsOfTheme: {
			label: string;
			hint: string;
		};
		fontsOfDevice: {
			label: string;
			hint: string;
		};
		fontPairs: {
			book: {
				label: string;
				hint: string;
			};
			modern: {
				label: string;
				hint: string;
			};
			typewriter: {
				label: string;
				hint: string;
			};
		};
		home: string;
		homes: {
			full: {
				label: string;
				hint: string;
			};
			excerpts: {
				label: string;
				hint: string;
			};
			list: {
				label: string;
				hint: string;
			};
		};
		menu: string;
		menuHint: string;
		sidebar: string;
		sidebarHint: string;
		place: string;
		ownTitle: string;
		pictures: string;
		picturesHint: string;
		logo: {
			label: string;
			hint: string;
		};
		icon: {
			label: string;
			hint: string;
		};
		card: {
			label: string;
			hint: string;
		};
		css: string;
		cssLabel: string;
		previewHint: string;
		previewTitle: string;
		file: string;
		saveFile: string;
		takeFile: string;
		useIt: string;
	};
	choosing: {
		choose: string;
		another: string;
	};
	media: {
		notFound: string;
		notFoundYet: string;
		none: string;
		added: {
			one: string;
			other: string;
		};
		chooseFirst: string;
		addFiles: string;
		addHint: string;
		upload: string;
		findByName: string;
		by: string;
		forText: string;
		asMarkdown: string;
		description: string;
		kinds: {
			film: string;
			sound: string;
			file: string;
		};
		size: {
			bytes: {
				other: string;
			};
			kb: string;
			mb: string;
		};
		unread: {
			one: string;
			other: string;
		};
	};
	mediaScript: {
		waits: string;
		underWay: string;
		isHere: string;
		wasHere: string;
		tooLarge: string;
		tryAgain: string;
		signIn: string;
	};
	kinds: {
		saved: string;
		removed: string;
		what: string;
		remove: string;
		removeWhich: string;
		ready: string;
		own: string;
		name: string;
		nameHint: string;
		create: string;
		fields: string;
		fieldsHint: string;
		nameOfField: {
			other: string;
		};
		useOfField: {
			other: string;
		};
		uses: {
			line: string;
			lines: string;
			number: string;
			tick: string;
			date: string;
			time: string;
			address: string;
			choice: string;
		};
		save: string;
		all: string;
		template: string;
		templateHint: string;
		templateHelp: string;
		templateWhat: string;
		text: string;
		gone: string;
	};
	starters: {
		perLine: string;
		recipe: {
			title: string;
			makes: string;
			makesHint: string;
			preparation: string;
			cooking: string;
			ingredients: string;
			steps: string;
		};
		event: {
			title: string;
			begins: string;
			ends: string;
			place: string;
			organiser: string;
			tickets: string;
		};
		review: {
			title: string;
			what: string;
			stars: string;
		};
		job: {
			title: string;
			employer: string;
			place: string;
			hours: string;
			fullTime: string;
			partTime: string;
			temporary: string;
			internship: string;
			until: string;
		};
	};
	sites: {
		removed: string;
		what: string;
		none: string;
		added: string;
		addedNew: string;
		remove: string;
		removeWhich: string;
		hint: string;
		add: string;
		name: string;
		nameHint: string;
		address: string;
		addressHint: string;
		addIt: string;
		gone: string;
	};
};
declare const versions: {
	people: {
		server: string;
		import: string;
		terminal: string;
		somebody: string;
	};
	differences: {
		fields: {
			title: string;
			body: string;
			summary: string;
			tags: string;
			slug: string;
			status: string;
			kind: string;
			author: string;
			publishedAt: string;
			aliases: string;
			relations: string;
			data: string;
		};
		field: string;
		titles: {
			title: string;
			body: string;
			summary: string;
			tags: string;
			slug: string;
			status: string;
			kind: string;
			author: string;
			publishedAt: string;
			aliases: string;
			relations: string;
			data: string;
		};
		status: {
			draft: string;
			published: string;
			deleted: string;
		};
		alike: {
			other: string;
		};
		more: {
			other: string;
		};
		spreading: string;
		pending: string;
	};
	history: {
		title: string;
		quoted: string;
		untitled: string;
		newTitle: string;
		back: string;
		toSettle: {
			one: string;
			other: string;
		};
		isBack: string;
		choose: string;
		compare: string;
		newest: string;
		older: string;
		merge: string;
		now: string;
		save: string;
		mergeOf: string;
		olderOne: string;
		from: string;
		to: string;
		merged: string;
		clash: {
			one: string;
			other: string;
		};
		lostAddress: string;
		lostAddressOf: string;
		first: string;
		unchanged: string;
		changed: string;
		settled: {
			one: string;
			other: string;
		};
		basedOn: string;
		whatChanged: string;
		whatChangedIn: string;
		restore: string;
		restoreWhat: string;
		typed: string;
		typedWhat: string;
		continue: string;
		delete: string;
	};
	compare: {
		title: string;
		back: string;
		swap: string;
		from: string;
		to: string;
		current: string;
		version: string;
		restore: string;
		restoreWhat: string;
		same: string;
		sameText: string;
		text: string;
		how: string;
		one: string;
		two: string;
	};
	conflicts: {
		title: string;
		titleIn: string;
		back: string;
		history: string;
		settled: {
			one: string;
			other: string;
		};
		nothingLeft: string;
		left: string;
		decided: string;
		yourWords: string;
		nothing: string;
		what: string;
		firstOf: {
			other: string;
		};
		save: string;
		deletedBy: string;
		changedBy: string;
		changedTwice: string;
		sameWords: string;
		edited: string;
		deleted: string;
		which: string;
		compare: string;
		before: string;
		kept: string;
		shown: string;
		unreadable: string;
		empty: string;
		later: string;
		rightNow: string;
		keepIt: string;
		deleteIt: string;
		keepLater: string;
		keepOf: string;
		takeEarlier: string;
		takeOf: string;
		keepBoth: string;
		writeNew: string;
		yourVersion: string;
	};
};
export declare abstract class StoreError extends Error {
	abstract readonly code: StoreErrorCode;
	abstract readonly outcome: Outcome;
	readonly node: string | undefined;
	constructor(message: string, options?: StoreErrorOptions);
}
export declare class InvalidInputError extends StoreError {
	readonly code = "BLOG_INVALID_INPUT";
	readonly outcome = "definite";
	readonly issues: readonly {
		readonly field: string;
		readonly message: string;
	}[];
	constructor(issues: readonly {
		readonly field: string;
		readonly message: string;
	}[]);
}
export declare class OperationError extends StoreError {
	readonly code: StoreErrorCode;
	readonly outcome: Outcome;
	constructor(code: StoreErrorCode, message: string, outcome?: Outcome, options?: StoreErrorOptions);
}
export declare class QuorumUnmetError extends StoreError {
	readonly code = "BLOG_QUORUM_UNMET";
	readonly outcome: Outcome;
	readonly required: number;
	readonly answered: number;
	constructor(detail: {
		operation: "read" | "write";
		required: number;
		answered: number;
	}, options?: StoreErrorOptions);
}
export declare function connectRiak(options: OnMachine<ConnectOptions>): Promise<RiakKv>;
export declare function createApp(deps: OnMachine<AppDeps>): BlogApp;
export declare function openBlog(options: OnMachine<BlogOptions>): Promise<Blog>;
export interface Blog {
	readonly site: string;
	readonly posts: Posts;
	readonly desk: Desk;
	readonly drafts: Drafts;
	readonly listings: Listings;
	readonly relations: Relations;
	readonly comments: Comments;
	readonly reports: SpamReports;
	readonly tokens: Tokens;
	readonly authors: Authors;
	readonly sessions: Sessions;
	readonly media: Media;
	readonly jobs: IndexJobs;
	readonly walk: PostWalk;
	readonly copies: Copies;
	readonly erasures: Erasures;
	readonly importRuns: ImportRuns;
	readonly sweeper: Sweeper;
	readonly keeper: Keeper;
	readonly mailing: SharedWork;
	readonly answers: Answers;
	readonly ring: Ring;
	readonly others: OtherSites;
	siblings(): SiblingState;
	spamReport(): Promise<{
		readonly killed: number;
	} | undefined>;
	settings(): Promise<SiteSettings>;
	changeSettings(change: SettingsChange, by: string, options?: SettingsOptions): Promise<SiteSettings>;
	onChange(listener: (change: StoreChange) => void): () => void;
	health(): Promise<{
		readonly answers: boolean;
		readonly isSettled: boolean;
	}>;
	settle(): Promise<void>;
	stop(): Promise<void>;
}
export interface BlogApp extends Hono<Env> {
	start(): Promise<void>;
	close(): Promise<void>;
}
export interface Clock {
	nowMs(): number;
	monotonicMs(): number;
	after(delayMs: number, task: () => void): Timer;
	afterTurn(task: () => void): void;
}
export interface Dice {
	uint32(): number;
	bytes(count: number): Uint8Array;
}
export interface Location {
	readonly type: string;
	readonly bucket: string;
	readonly key: string;
}
export interface Log {
	write(level: LogLevel, event: string, fields?: Readonly<Record<string, unknown>>): void;
}
export interface RiakKv {
	ping(options?: CallOptions): Promise<void>;
	serverInfo(options?: CallOptions): Promise<{
		readonly node: string;
		readonly version: string;
	}>;
	get(at: Location, options?: GetOptions): Promise<Fetched | undefined>;
	put(at: Location, content: Content, options?: PutOptions): Promise<Fetched | undefined>;
	delete(at: Location, options?: DeleteOptions): Promise<void>;
	listKeys(of: {
		readonly type: string;
		readonly bucket: string;
	}, options?: CallOptions): Promise<readonly string[]>;
	listBuckets(type: string, options?: CallOptions): Promise<readonly string[]>;
	queryIndex(query: IndexQuery): Promise<IndexPage>;
	bucketProps(of: {
		readonly type: string;
		readonly bucket: string;
	}): Promise<BucketProps>;
	setBucketProps(of: {
		readonly type: string;
		readonly bucket: string;
	}, props: BucketProps): Promise<void>;
	resetBucketProps(of: {
		readonly type: string;
		readonly bucket: string;
	}): Promise<void>;
	typeProps(type: string): Promise<BucketProps>;
	setTypeProps(type: string, props: BucketProps): Promise<void>;
	preflist(at: Location, options?: CallOptions): Promise<readonly PreflistEntry[]>;
	mapReduce(job: MapReduceJob): Promise<readonly JsonValue[]>;
	updateCounter(at: Location, amount: number, options?: CallOptions): Promise<number>;
	fetchCounter(at: Location, options?: CallOptions): Promise<number | undefined>;
	health(): RiakHealth;
	times?(): readonly NodeTimes[];
	counts(): Readonly<Record<string, number>>;
	stop(): Promise<void>;
}
export type Outcome = "definite" | "indefinite";
export type StoreErrorCode = "BLOG_QUORUM_UNMET" | "BLOG_TIMEOUT" | "BLOG_UNAVAILABLE" | "BLOG_OVERLOADED" | "BLOG_NO_BUCKET_TYPE" | "BLOG_SECURITY_ON" | "BLOG_NO_INDEXES" | "BLOG_REFUSED_BY_RIAK" | "BLOG_BAD_REQUEST" | "BLOG_UNREADABLE_VALUE" | "BLOG_TOO_LARGE" | "BLOG_UNSETTLED" | "BLOG_NOT_A_REVISION" | "BLOG_INVALID_INPUT" | "BLOG_KEY_REUSED";
interface AnswerTimes {
	readonly median: number;
	readonly slow: number;
}
interface AnswerTimes$1 {
	readonly median: number;
	readonly slow: number;
}
interface Answers {
	readonly work: SharedWork;
	due(): Promise<readonly string[]>;
	read(key: string): Promise<PublishedComment | undefined>;
	told(key: string, againAtMs?: number): Promise<void>;
	choicesOf(reader: string): Promise<ReaderChoices>;
	asked(reader: string): Promise<void>;
	choose(reader: string, choice: ReaderChoice, postId: string | undefined): Promise<ReaderChoices>;
	onDue(listener: () => void): () => void;
}
interface AppDeps extends Pick<Web, "blog" | "clock" | "log" | "config" | "cluster" | "search" | "pictures" | "downloads" | "imports" | "sites" | "library"> {
	readonly spam?: {
		readonly check: SpamCheck;
		readonly mode: "act" | "log";
	};
	readonly copies?: {
		readonly file: WholeFile;
		readonly version: string;
	};
	readonly beside?: BlogApp;
}
interface Asset {
	readonly path: string;
	readonly contentType: string;
	readonly bytes: Buffer;
	readonly gzip: Buffer;
	readonly br: Buffer;
}
interface Assets {
	readonly stylesheet: Asset;
	readonly inlineStyle: {
		readonly element: string;
		readonly hash: ContentHash;
	};
	readonly adminStylesheet: Asset;
	readonly codeScript: Asset;
	readonly commentScript: Asset;
	readonly mediaScript: Asset;
	readonly importScript: Asset;
	readonly editorScript: Asset;
	readonly listingScript: Asset;
	readonly appearanceScript: Asset;
	readonly copyScript: Asset;
	readonly setupScript: Asset;
	readonly pictureScript: Asset;
	readonly icon: Asset;
	readonly looks: Readonly<Record<PresetName | "home" | "logo", string>>;
	readonly fonts: ReadonlyMap<string, Asset>;
	readonly fontDisplay: "optional" | "block";
	find(path: string): Asset | undefined;
}
interface AuthorView {
	readonly name: string;
	readonly account: string;
	readonly role: Role | "none";
	readonly hasPassword: boolean;
	readonly displayName: string;
	readonly email: string;
	readonly url: string;
	readonly createdAt: string;
	readonly generation: string;
	readonly setAside: readonly {
		readonly account: string;
		readonly createdAt: string;
	}[];
}
interface Authors {
	add(input: {
		readonly name: string;
		readonly role: Role;
		readonly password?: string;
	} & Partial<AuthorProfile>, by: string): Promise<AuthorView>;
	read(name: string): Promise<AuthorView | undefined>;
	list(): Promise<readonly AuthorView[]>;
	sitesOf(name: string, sites: readonly string[]): Promise<readonly string[]>;
	verify(name: string, password: string): Promise<AuthorView | undefined>;
	change(name: string, profile: Partial<AuthorProfile>, by: string): Promise<AuthorView | undefined>;
	setPassword(name: string, password: string, by: string): Promise<AuthorView | undefined>;
	setRole(name: string, role: Role, by: string): Promise<AuthorView | undefined>;
	close(name: string, by: string): Promise<AuthorView | undefined>;
}
interface BlogOptions {
	readonly riak: RiakKv;
	readonly clock: Clock;
	readonly dice: Dice;
	readonly log: Log;
	readonly passwords: Passwords;
	readonly judgePassword?: JudgePassword;
	readonly site: string;
	readonly centre?: string | undefined;
	readonly isSingleNode?: boolean;
	readonly url?: string | undefined;
	readonly isAlone?: boolean;
	readonly beside?: Blog;
}
interface BoundedCount {
	readonly count: number;
	readonly isMore: boolean;
}
interface BroughtComments {
	readonly created: number;
	readonly unchanged: number;
	readonly refused: readonly {
		readonly id: string;
		readonly reason: string;
	}[];
}
interface BucketProps {
	readonly n_val?: number;
	readonly allow_mult?: boolean;
	readonly last_write_wins?: boolean;
	readonly dvv_enabled?: boolean;
	readonly notfound_ok?: boolean;
	readonly basic_quorum?: boolean;
	readonly r?: Quorum;
	readonly w?: Quorum;
	readonly dw?: Quorum;
	readonly rw?: Quorum;
	readonly pr?: Quorum;
	readonly pw?: Quorum;
	readonly datatype?: string;
}
interface CallOptions {
	readonly timeoutMs?: number;
	readonly avoid?: string | undefined;
}
interface CameIn {
	readonly revision: string;
	readonly by: string;
	readonly savedAt: string;
	readonly fields: readonly PostFieldName[];
}
interface Carried {
	readonly site: string;
	readonly post: string;
	readonly title: string;
}
interface Carrying {
	post(post: PostView): Promise<PostView>;
	entries(entries: readonly PostEntry[]): Promise<readonly PostEntry[]>;
	onChange(listener: (change: StoreChange) => void): void;
	close(): void;
}
interface CheckRecord {
	readonly atMs: number;
	readonly said: "ham" | "spam" | "discard" | "unknown";
	readonly reason: string;
	readonly would: "approved" | "pending" | "spam" | "discard";
	readonly isLogOnly: boolean;
	readonly traps: CommentTraps;
	readonly permalink: string;
	readonly visitor: CommentVisitor | null;
}
interface ClusterReport {
	readonly isEmbedded: boolean;
	readonly nodes: readonly ReportedNode[];
	readonly owners: readonly (string | undefined)[];
	readonly findings: readonly ReportedFinding[];
	readonly admin: string;
}
interface CommentInput {
	readonly author: string;
	readonly email?: string;
	readonly url?: string;
	readonly body: string;
	readonly parent?: string | null;
}
interface CommentPick {
	readonly id: string;
	readonly postId?: string;
	readonly seen?: string;
	readonly was?: CommentStatus;
}
interface CommentReport {
	readonly want: "spam" | "ham";
	readonly of: string;
	readonly told: "spam" | "ham" | null;
	readonly state: "due" | "withdrawn" | "given up" | "done";
	readonly tries: number;
	readonly dueMs: number;
	readonly clock: number;
}
interface CommentSender extends CommentVisitor {
	readonly postId: string;
	readonly permalink: string;
	readonly traps: CommentTraps;
	readonly isEdit?: boolean;
}
interface CommentText {
	readonly author: string;
	readonly email: string;
	readonly url: string;
	readonly body: string;
	readonly clock: number;
}
interface CommentToBring extends Omit<CommentView, "postId" | "updatedAt" | "byAccount"> {
	readonly id: string;
	readonly parent: string | null;
}
interface CommentTraps {
	readonly honeypot: boolean;
	readonly stamp: CommentStamp;
}
interface CommentView {
	readonly id: string;
	readonly postId: string;
	readonly parent: string | null;
	readonly author: string;
	readonly email: string;
	readonly url: string;
	readonly body: string;
	readonly status: CommentStatus;
	readonly createdAt: string;
	readonly updatedAt: string;
	readonly byAccount?: true;
}
interface CommentVisitor {
	readonly address: string;
	readonly userAgent: string;
	readonly referrer: string;
}
interface Comments {
	add(postId: string, input: CommentInput, options: WriteTuning & {
		readonly verdict: "approved" | "pending" | "spam";
		readonly check?: CheckRecord;
		readonly account?: string;
		readonly wantsAnswers?: boolean;
		readonly idempotencyKey?: string;
		readonly postIsKnown?: boolean;
	}): Promise<{
		readonly comment: CommentView;
		readonly changed: boolean;
	} | undefined>;
	edit(id: string, change: {
		readonly body: string;
	}, judged?: {
		readonly verdict: "approved" | "pending" | "spam";
		readonly check?: CheckRecord;
		readonly account?: string;
	}): Promise<CommentView | undefined>;
	bring(postId: string, comments: readonly CommentToBring[]): Promise<BroughtComments>;
	discard(): void;
	moderate(id: string, status: CommentStatus, by: string, options?: Omit<CommentPick, "id">): Promise<CommentView | undefined>;
	read(id: string, postId?: string): Promise<CommentView | undefined>;
	ofPost(postId: string, page: {
		readonly limit: number;
		readonly cursor?: string | undefined;
		readonly all?: boolean | "found";
		readonly order?: "oldest first" | "newest first";
	}): Promise<{
		readonly comments: readonly CommentView[];
		readonly next: string | null;
		readonly total: number;
		readonly isWhole?: false;
	}>;
	cursorAt(comment: Pick<CommentView, "id" | "createdAt">): string;
	counts(postIds: readonly string[]): Promise<ReadonlyMap<string, number>>;
	queue(request: QueueRequest): Promise<QueuePage>;
	queueCount(status: CommentStatus): Promise<BoundedCount>;
	moderateMany(picks: readonly CommentPick[], status: CommentStatus, by: string): Promise<readonly DecidedComment[]>;
}
interface ConflictPlace {
	readonly field: PostFieldName;
	readonly part?: string;
}
interface ConflictSide {
	readonly revision: string;
	readonly by: string;
	readonly savedAt: string;
	readonly text: string;
	readonly value?: DataValue;
	readonly isUnreadable: boolean;
}
interface ConflictView extends ConflictPlace {
	readonly id: string;
	readonly base: ConflictSide | null;
	readonly hidden: ConflictSide;
	readonly shown: ConflictSide;
	readonly at?: readonly [
		from: number,
		to: number
	];
}
interface ConnectOptions {
	readonly nodes: readonly string[];
	readonly clock: Clock;
	readonly dice: Dice;
	readonly log: Log;
	readonly mayStartDown?: boolean;
	readonly callOwn?: CallOwn;
	readonly login?: RiakLogin | undefined;
	readonly home?: Home$1 | undefined;
}
interface Connection {
	readonly remote: string;
	onData(receive: (chunk: Uint8Array) => void): void;
	onClose(closed: () => void): void;
	write(bytes: Uint8Array): boolean;
	onDrain(drained: () => void): void;
	pause(): void;
	resume(): void;
	end(): void;
	destroy(): void;
	startTls?(identity: TlsIdentity): Promise<TlsConnection>;
}
interface Content {
	readonly value: Uint8Array;
	readonly contentType: string;
	readonly indexes?: readonly IndexEntry[];
	readonly userMeta?: Readonly<Record<string, string>>;
}
interface Copies {
	count(): Promise<number>;
	walk(options: {
		readonly addresses: boolean;
	}): AsyncIterable<CopyStep>;
	mediaChunks(value: MediaValue): AsyncIterable<Uint8Array>;
	bring(copy: Copy): Promise<BroughtAs>;
	bringMedia(copy: Copy, bytes: Uint8Array): Promise<BroughtAs>;
	exportedAtMs(): Promise<number | undefined>;
	noteExport(begunMs: number): Promise<void>;
}
interface Copy {
	readonly type: CopyType;
	readonly key: string;
	readonly json: string;
}
interface CopyGap {
	readonly type: CopyType;
	readonly key: string;
	readonly kind: "absent" | "unreadable";
	readonly reason: string;
}
interface CreateOptions extends WriteTuning {
	readonly by: string;
	readonly idempotencyKey?: string;
	readonly id?: string;
	readonly beforeNew?: () => Promise<void>;
	readonly isOneOfMany?: boolean;
}
interface DecidedComment {
	readonly id: string;
	readonly outcome: "done" | "changed" | "gone" | "failed";
}
interface DeleteOptions extends CallOptions {
	readonly context?: CausalContext;
	readonly rw?: Quorum;
}
interface Desk {
	page(request: DeskRequest): Promise<DeskPage>;
	count(shelf: Shelf, by?: string): Promise<BoundedCount>;
}
interface DeskEntry extends Omit<PostView, "body" | "aliases" | "conflicts"> {
	readonly savedBy: string;
	readonly conflicts: number;
}
interface DeskPage {
	readonly posts: readonly DeskEntry[];
	readonly next: string | null;
	readonly searched: number;
	readonly unread: readonly string[];
}
interface DeskRequest {
	readonly shelf: Shelf;
	readonly kind?: PostKind | undefined;
	readonly find?: string | undefined;
	readonly by?: string | undefined;
	readonly limit: number;
	readonly cursor?: string | undefined;
}
interface Downloads {
	get(address: string, bytesMax: number): Promise<Uint8Array | NotFetched>;
}
interface DraftSave {
	readonly fields: PostInput;
	readonly basedOn: readonly string[];
	readonly replaces: readonly string[];
	readonly keeps?: readonly string[];
	readonly id?: string;
}
interface DraftVersion {
	readonly id: string;
	readonly fields: PostFields;
	readonly basedOn: readonly string[];
	readonly savedAt: string;
}
interface DraftView {
	readonly postId: string;
	readonly author: string;
	readonly versions: readonly DraftVersion[];
}
interface Drafts {
	save(postId: string, author: string, save: DraftSave): Promise<DraftView>;
	read(postId: string, author: string): Promise<DraftView | undefined>;
	of(author: string, page: {
		readonly limit: number;
		readonly cursor?: string | undefined;
	}): Promise<{
		readonly drafts: readonly DraftView[];
		readonly next: string | null;
	}>;
	settle(postId: string, author: string, versions: readonly string[]): Promise<void>;
	putAside(postId: string, author: string, versions: readonly string[]): Promise<void>;
	older(postId: string, author: string): Promise<readonly DraftVersion[]>;
	others(postId: string, author: string): Promise<readonly {
		readonly author: string;
		readonly savedAt: string;
	}[]>;
}
interface DueReport {
	readonly key: string;
	readonly want: "spam" | "ham";
	readonly clock: number;
	readonly comment: Required<CommentInput>;
	readonly createdAtMs: number;
	readonly permalink: string;
	readonly visitor: CommentVisitor;
	readonly said: CheckRecord["said"];
}
interface ErasureCounts {
	readonly posts: number;
	readonly revisions: number;
	readonly drafts: number;
	readonly comments: number;
	readonly files: number;
	readonly accounts: number;
}
interface ErasurePreview extends ErasureTarget {
	readonly title: string;
	readonly counts: ErasureCounts;
	readonly accounts: readonly string[];
	readonly postsLeft: number;
	readonly isRepeated: boolean;
}
interface ErasureRecord {
	readonly id: string;
	readonly at: string;
	readonly by: string;
	readonly kind: ErasureKind;
	readonly counts: ErasureCounts;
}
interface ErasureTarget {
	readonly kind: ErasureKind;
	readonly id: string;
	readonly withPosts?: boolean;
}
interface Erasures {
	look(target: ErasureTarget): Promise<ErasurePreview | undefined>;
	erase(target: ErasureTarget, by: string): Promise<ErasureRecord | undefined>;
	again(): Promise<number>;
	list(): Promise<readonly ErasureRecord[]>;
	onErased(listener: (postId: string) => void): () => void;
}
interface Excerpt {
	readonly title: readonly Piece[];
	readonly text: readonly Piece[];
}
interface Fetched {
	readonly context: CausalContext;
	readonly siblings: readonly Sibling[];
}
interface FileToImport {
	readonly name: string;
	readonly bytes: AsyncIterable<Uint8Array>;
	readonly isFetching: boolean;
	readonly oldSite?: string | undefined;
	readonly encoding?: string | undefined;
}
interface Frame {
	readonly settings: SiteSettings;
	readonly speech: Speech;
	readonly menu: SiteSettings["menu"];
	readonly logoSize: PictureSize | undefined;
	readonly tags: readonly TagCount[];
	readonly newest: readonly PostEntry[];
	readonly nextPublicationMs: number | undefined;
	readonly spamKilled: number | undefined;
	readonly hasSpamCheck: boolean;
	readonly isWhole: boolean;
}
interface Frames {
	load(): Promise<Frame>;
	known(): Frame;
	months(): Promise<readonly string[]>;
	drop(postId?: string): void;
}
interface GetOptions extends CallOptions {
	readonly r?: Quorum;
	readonly pr?: Quorum;
	readonly basicQuorum?: boolean;
	readonly notFoundOk?: boolean;
	readonly head?: boolean;
	readonly deletedContext?: boolean;
	readonly known?: Fetched;
	readonly everywhere?: boolean;
	readonly firstOwnerOnly?: boolean;
}
interface Home {
	readonly url: string;
	readonly site: string;
	readonly id: string;
	readonly revision: string;
	readonly kind?: Kind;
}
interface Home$1 {
	readonly bucket: string;
	readonly types: readonly string[];
}
interface HttpConfig {
	readonly publicUrl: string;
	readonly trustProxy: number;
	readonly secret: string;
	readonly setup?: SetupOffer | undefined;
	readonly sendsMail?: boolean;
}
interface ImportRuns {
	isOneOpen(): Promise<boolean>;
	begin(): Promise<void>;
	end(): Promise<void>;
}
interface ImportState {
	readonly file: string;
	readonly state: "arriving" | "running" | "done" | "failed";
	readonly progress?: {
		readonly done: number;
		readonly total: number;
		readonly what: string;
	};
	readonly lines: readonly string[];
}
interface Imports {
	last(): ImportState | undefined;
	begin(file: FileToImport): Promise<void>;
	pack?(signal: AbortSignal): Promise<{
		readonly bytes: AsyncIterable<Uint8Array>;
		readonly byteLength: number;
	}>;
}
interface IndexDifference {
	readonly kind: "missing" | "stale" | "extra" | "unreadable";
	readonly object: string;
	readonly id: string;
	readonly detail: string;
}
interface IndexEntry {
	readonly field: string;
	readonly value: string;
}
interface IndexJobs {
	rebuild(progress?: (done: number) => void): Promise<{
		readonly posts: number;
		readonly written: number;
	}>;
	verify(progress?: (done: number) => void): Promise<readonly IndexDifference[]>;
}
interface IndexPage {
	readonly entries: readonly {
		readonly key: string;
		readonly term?: string;
	}[];
	readonly continuation: Uint8Array | undefined;
}
interface IndexQuery extends CallOptions {
	readonly type: string;
	readonly bucket: string;
	readonly field: string;
	readonly equals?: string;
	readonly from?: string;
	readonly to?: string;
	readonly returnTerms?: boolean;
	readonly maxResults?: number;
	readonly continuation?: Uint8Array | undefined;
}
interface IndexState {
	readonly posts: number;
	readonly known: number;
	readonly bytes: number;
	readonly isFull: boolean;
}
interface Judgement {
	readonly verdict: CheckRecord["would"];
	readonly check: CheckRecord;
}
interface Keeper {
	start(): void;
	stop(): Promise<void>;
	state(): KeeperState;
	verifiedAtMs(): Promise<number | undefined>;
}
interface KeeperState {
	readonly isRunning: boolean;
	readonly verifiedAtMs?: number;
	readonly tookMs?: number;
	readonly differences?: number;
	readonly healed?: number;
}
interface KeptState extends IndexState {
	readonly isWhole: boolean;
	readonly unread: number;
	readonly archive: number | undefined;
}
interface Kind {
	readonly name: string;
	readonly schema: KindSchema;
}
interface KindChange {
	readonly name: string;
	readonly schema: KindSchema | null;
}
interface KindField {
	readonly type: "string" | "number" | "integer" | "boolean" | "array";
	readonly title?: string;
	readonly description?: string;
	readonly enum?: readonly string[];
	readonly format?: "date" | "date-time" | "uri";
	readonly items?: {
		readonly type: "string";
	};
	readonly minimum?: number;
	readonly maximum?: number;
}
interface KindSchema {
	readonly type: "object";
	readonly title: string;
	readonly properties: Readonly<Record<string, KindField>>;
	readonly "x-schema-org"?: string;
	readonly "x-template"?: string;
}
interface Library {
	sites(): readonly OtherSite[];
	open(site: string): Promise<Blog>;
	sitesOf(account: string): Promise<readonly OtherSite[]>;
	ask(site: OtherSite, path: string): Promise<Response>;
	post(of: Pick<Carried, "site" | "post">): Promise<PostView | undefined>;
	tell(site: string, postId: string): void;
	onTold(listener: (site: string, postId: string) => void): () => void;
}
interface Links {
	readonly publicUrl: string;
	readonly origin: string;
	readonly isHttps: boolean;
	absolute(path: string): string;
}
interface ListingPage {
	readonly entries: readonly PostEntry[];
	readonly next: string | null;
	readonly total: number;
	readonly nextPublicationMs: number | undefined;
}
interface Listings {
	page(name: ListingName, at: {
		readonly limit: number;
		readonly cursor?: string | undefined;
		readonly page?: number | undefined;
		readonly olderThan?: string | undefined;
		readonly isHomeOnly?: boolean;
	}, options?: ReadTuning): Promise<ListingPage>;
	tags(): Promise<readonly TagCount[]>;
	months(timeZone?: string): Promise<readonly {
		readonly month: string;
		readonly count: number;
	}[]>;
}
interface Look {
	readonly preset?: string;
	readonly accent?: string;
	readonly fonts?: string;
	readonly logo?: string;
	readonly icon?: string;
	readonly card?: string;
	readonly home?: string;
	readonly blocks?: readonly LookBlock[];
	readonly menu?: readonly LookEntry[];
	readonly css?: string;
}
interface LookBlock {
	readonly id: string;
	readonly title?: string;
	readonly isHidden?: boolean;
}
interface LookEntry {
	readonly url: string;
	readonly isHidden?: boolean;
}
interface MadeLately {
	page(key: string, parts: readonly unknown[], data: readonly unknown[], make: () => Page): Page;
}
interface MailedComment extends CommentView {
	readonly wantsAnswers: boolean;
	readonly reader: string;
}
interface MapReduceJob extends CallOptions {
	readonly inputs: readonly JobKey[] | JobBucket;
	readonly query: readonly MapReducePhase[];
}
interface Media {
	put(input: MediaInput): Promise<{
		readonly file: MediaFile;
		readonly isNew: boolean;
	}>;
	open(mark: string): Promise<OpenMedia | undefined>;
	lead(hash: string, formerPaths: readonly string[]): Promise<void>;
	formerlyAt(path: string): Promise<MediaFile | undefined>;
	beginning(mark: string): Promise<Uint8Array | undefined>;
	smaller(mark: string, width: number): Promise<Uint8Array | undefined>;
	keepSmaller(mark: string, width: number, bytes: Uint8Array): Promise<void>;
	page(request: {
		readonly limit: number;
		readonly cursor?: string | undefined;
		readonly find?: string | undefined;
	}): Promise<{
		readonly files: readonly MediaFile[];
		readonly next: string | null;
		readonly unread: readonly string[];
	}>;
}
interface MediaAdded {
	readonly atMs: number;
	readonly by: string;
}
interface MediaFile {
	readonly hash: string;
	readonly name: string;
	readonly shortName?: string;
	readonly byteLength: number;
	readonly contentType: string;
	readonly width?: number;
	readonly height?: number;
	readonly addedAt: string | null;
	readonly by: string;
}
interface MediaInput {
	readonly bytes: Uint8Array;
	readonly name: string;
	readonly contentType: string;
	readonly by: string;
	readonly size?: {
		readonly width: number;
		readonly height: number;
	} | undefined;
}
interface MediaValue {
	readonly schema: 1;
	readonly hash: string;
	readonly byteLength: number;
	readonly chunkCount: number;
	readonly chunkBytes: number;
	readonly contentType: string;
	readonly names: readonly string[];
	readonly shortName?: string | undefined;
	readonly added?: MediaAdded | undefined;
	readonly pixels?: readonly [
		width: number,
		height: number
	] | undefined;
	readonly formerly?: readonly string[] | undefined;
}
interface NodeBindings {
	readonly incoming?: {
		readonly url?: string;
		readonly headers: Readonly<Record<string, string | string[] | undefined>>;
		readonly socket: {
			readonly remoteAddress?: string | undefined;
		};
	};
}
interface NodeHealth {
	readonly address: string;
	readonly isDown: boolean;
	readonly reason: string;
	readonly isStranger?: boolean;
}
interface NodeNumbers {
	readonly gets: number;
	readonly puts: number;
	readonly readRepairs: number;
}
interface NodeTimes {
	readonly address: string;
	readonly reads?: AnswerTimes;
	readonly writes?: AnswerTimes;
}
interface NotFetched {
	readonly reason: string;
	readonly isUnreachable: boolean;
}
interface OpenConflict extends ConflictPlace {
	readonly id: string;
	readonly base: string | null;
	readonly hidden: string;
	readonly shown: string;
	readonly range?: {
		readonly base: readonly [
			number,
			number
		];
		readonly hidden: readonly [
			number,
			number
		];
		readonly shown: readonly [
			number,
			number
		];
	};
}
interface OpenMedia extends MediaFile {
	bytes(start?: number, end?: number): AsyncIterable<Uint8Array>;
}
interface OtherCentre {
	readonly name: string;
	readonly ageMs: number;
	readonly isSilent: boolean;
}
interface OtherSite {
	readonly name: string;
	readonly url: string;
}
interface OtherSites {
	list(): Promise<readonly OtherSite[]>;
	add(site: OtherSite, by: string, firstUrl?: string): Promise<OtherSite>;
	remove(name: string, by: string): Promise<boolean>;
}
interface OwnTuning extends ReadTuning {
	readonly seen?: readonly string[];
}
interface Page {
	readonly status: number;
	readonly headers: Readonly<Record<string, string>>;
	readonly body: string | SameText;
	readonly dependsOn: readonly string[];
	readonly expiresAtMs?: number | undefined;
	readonly freshMs?: number | undefined;
	readonly isMissing?: boolean;
	readonly isPassing?: boolean;
	readonly isKept?: boolean;
	readonly post?: Pick<PostView, "id" | "author" | "startedBy">;
}
interface PageServer {
	cached(make: (c: Context<Env>, isOwn: boolean) => Promise<Page>): (c: Context<Env>) => Promise<Response>;
	once(c: Context<Env>, page: Page): Promise<Response>;
	fromMemory(request: Request, bindings: NodeBindings | undefined): Response | Promise<Response> | undefined;
}
interface Passwords {
	hash(password: string): Promise<string>;
	verify(password: string, encoded: string): Promise<{
		readonly isRight: boolean;
		readonly isDated: boolean;
	}>;
}
interface PictureSize {
	readonly width: number;
	readonly height: number;
}
interface Pictures {
	canScale(): Promise<boolean>;
	scale(bytes: Uint8Array, width: number): Promise<Uint8Array>;
}
interface Piece {
	readonly text: string;
	readonly isMatch: boolean;
}
interface PostEntry extends Omit<PostRow, "relations"> {
	readonly id: string;
	readonly revision: string;
}
interface PostFields extends TextFields {
	readonly title: string;
	readonly body: string;
	readonly tags: readonly string[];
	readonly tagNames?: readonly string[];
	readonly slug: string;
	readonly status: PostStatus;
	readonly kind: PostKind;
	readonly author: string;
	readonly publishedAt: string | null;
	readonly aliases: readonly string[];
	readonly relations?: readonly Relation[];
	readonly carries?: Carried;
	readonly withdrawn?: string;
	readonly type?: string;
	readonly data?: PostData;
}
interface PostNews {
	readonly post: PostView;
	readonly changedMs: number;
	readonly isErased?: true;
}
interface PostRow {
	readonly slug: string;
	readonly title: string;
	readonly summary: string;
	readonly tags: readonly string[];
	readonly tagNames?: readonly string[];
	readonly kind: PostKind;
	readonly author: string;
	readonly publishedAt: string;
	readonly updatedAt: string;
	readonly relations?: readonly Relation[];
	readonly carries?: Carried;
}
interface PostView extends PostFields, Publication {
	readonly id: string;
	readonly slug: string;
	readonly startedBy?: string;
	readonly updatedAt: string;
	readonly formerSlugs?: readonly string[];
	readonly home?: Home;
	readonly revision: string;
	readonly conflicts: readonly OpenConflict[];
	readonly isPending: boolean;
	readonly isSpreading?: true;
}
interface PostWalk {
	changedSince(sinceMs: number): AsyncIterable<readonly {
		readonly id: string;
		readonly changedMs: number;
	}[]>;
	look(ids: readonly string[]): Promise<ReadonlyMap<string, PostNews>>;
	onSeen(listener: (news: PostNews) => void): () => void;
}
interface Posts {
	freshId(): string;
	create(input: PostInput, options: CreateOptions): Promise<Saved>;
	save(id: string, input: PostInput, options: SaveOptions): Promise<Saved | undefined>;
	complete(id: string): Promise<void>;
	listMany(): Promise<void>;
	read(id: string, options?: OwnTuning): Promise<PostView | undefined>;
	bySlug(slug: string, options?: ReadTuning): Promise<SlugAnswer>;
	byAlias(path: string): Promise<SlugAnswer>;
	holder(address: PostAddress): Promise<string | undefined>;
	revisions(id: string, page: {
		readonly limit: number;
		readonly cursor?: string | undefined;
		readonly seen?: readonly string[];
	}): Promise<{
		readonly revisions: readonly RevisionSummary[];
		readonly next: string | null;
	} | undefined>;
	revision(id: string, revision: string): Promise<PostFields | undefined>;
	revisionAt(id: string, revision: string): Promise<RevisionView | undefined>;
	conflicts(id: string, options?: OwnTuning): Promise<readonly ConflictView[] | undefined>;
}
interface PreflistEntry {
	readonly partition: number;
	readonly node: string;
	readonly isPrimary: boolean;
}
interface Publication extends Pick<PostFields, "status" | "publishedAt"> {
	readonly isDatedBySave?: true;
}
interface PublishedComment {
	readonly comment: MailedComment;
	readonly publishedMs: number;
	readonly answered: MailedComment | undefined;
	readonly postTitle: string;
}
interface PutOptions extends CallOptions {
	readonly context?: CausalContext;
	readonly w?: Quorum;
	readonly dw?: Quorum;
	readonly pw?: Quorum;
	readonly returnBody?: boolean;
	readonly ifNoneMatch?: boolean;
	readonly ifNotModified?: boolean;
	readonly ownersOnly?: boolean;
	readonly isRepeatable?: boolean;
}
interface QueuePage {
	readonly comments: readonly QueuedComment[];
	readonly next: string | null;
	readonly searched: number;
	readonly unread: readonly string[];
}
interface QueueRequest {
	readonly status: CommentStatus;
	readonly limit: number;
	readonly cursor?: string | undefined;
	readonly find?: string | undefined;
	readonly sinceMs?: number;
}
interface QueuedCheck extends Omit<CheckRecord, "permalink"> {
	readonly isOfThisText: boolean;
}
interface QueuedComment extends CommentView {
	readonly seen: string;
	readonly decision: {
		readonly status: CommentStatus;
		readonly by: string;
		readonly at: string;
		readonly isOfThisText: boolean;
	};
	readonly post: QueuedPost | undefined;
	readonly check: QueuedCheck | undefined;
	readonly report: Pick<CommentReport, "want" | "state"> | undefined;
}
interface ReadLately {
	post(entry: Pick<PostEntry, "id" | "revision">): Promise<PostView | undefined>;
	commentCounts(postIds: readonly string[]): Promise<ReadonlyMap<string, number>>;
	month(name: string): Promise<readonly PostEntry[]>;
	related(post: PostView, language: string): Promise<RelatedToPost | undefined>;
	changed(change: StoreChange): void;
	clear(): void;
}
interface ReadTuning {
	readonly r?: Quorum;
}
interface ReaderChoices {
	readonly wants: boolean | undefined;
	readonly askedMs: number;
	readonly stopped: ReadonlyMap<string, number>;
}
interface Related {
	of(post: PostView, frame: Pick<Frame, "tags" | "nextPublicationMs">, around: readonly PostEntry[]): Promise<readonly PostEntry[]>;
	readonly forget: (postId: string) => void;
}
interface RelatedEntry extends PostEntry {
	readonly relations: readonly Relation[];
}
interface RelatedPosts {
	readonly translations: readonly RelatedEntry[];
	readonly parts: readonly RelatedEntry[];
	readonly others: readonly RelatedEntry[];
	readonly total: number;
}
interface RelatedToPost {
	readonly mentions: readonly RelatedEntry[];
	readonly mentionsTotal: number;
	readonly parts: readonly RelatedEntry[];
	readonly series: readonly Series[];
	readonly translations: readonly Translation[];
	readonly slugs: readonly string[];
}
interface Relation {
	readonly type: string;
	readonly to: string;
	readonly properties?: RelationProperties;
}
interface Relations {
	namesOf(post: PostView): Promise<readonly string[]>;
	to(targets: readonly string[], limit: number): Promise<RelatedPosts>;
	beside(targets: readonly string[], part: Pick<PostView, "id" | "publishedAt"> & {
		readonly relations: readonly Relation[];
	}): Promise<{
		readonly before?: RelatedEntry;
		readonly after?: RelatedEntry;
	}>;
	page(target: string, at: {
		readonly limit: number;
		readonly cursor?: string | undefined;
	}): Promise<{
		readonly entries: readonly RelatedEntry[];
		readonly next: string | null;
	}>;
}
interface RenderedPost {
	readonly html: string;
	readonly description: string;
	readonly gzipBytes: number;
}
interface RenderedPosts {
	render(post: RenderedInput): Promise<RenderedPost>;
	preview(text: Pick<PostView, "id" | "body" | "summary">): Promise<RenderedPost>;
	close(): Promise<void>;
}
interface ReportedFinding {
	readonly isWrong: boolean;
	readonly what: string;
	readonly advice: string | undefined;
}
interface ReportedNode {
	readonly address: string;
	readonly name: string | undefined;
	readonly version: string;
	readonly isStranger?: boolean;
	readonly roundTripMs: number;
	readonly reads: AnswerTimes$1 | undefined;
	readonly writes: AnswerTimes$1 | undefined;
	readonly numbers: NodeNumbers | undefined;
}
interface RevisionSummary {
	readonly id: string;
	readonly parents: readonly string[];
	readonly by: string;
	readonly savedAt: string;
	readonly title: string;
	readonly slug: string;
	readonly changed: readonly PostFieldName[];
	readonly hasNewData?: true;
	readonly isRelated?: true;
	readonly opened: number;
	readonly settled: number;
}
interface RevisionView {
	readonly id: string;
	readonly parents: readonly string[];
	readonly by: string;
	readonly savedAt: string;
	readonly fields: PostFields;
	readonly conflicts: readonly OpenConflict[];
}
interface RiakHealth {
	readonly up: number;
	readonly of: number;
	readonly changedAtMs: number;
	readonly nodes?: readonly NodeHealth[];
}
interface RiakLogin {
	readonly user: string;
	readonly password: string;
	readonly ca?: string;
	readonly certificate?: {
		readonly cert: string;
		readonly key: string;
	};
	readonly mayBePlain: boolean;
}
interface Ring {
	start(): Promise<void>;
	stop(): void;
	state(): RingState;
}
interface RingState {
	readonly isSettled: boolean;
	readonly nodes?: readonly string[];
	readonly fallbacks?: number;
	readonly troubleAgeMs?: number;
	readonly incompleteNodes?: readonly string[];
	readonly centre?: string;
	readonly otherCentres?: readonly OtherCentre[];
	readonly lateSinceMs?: number;
}
interface SameText {
	readonly as: object;
	readonly make: () => string;
}
interface SaveOptions extends WriteTuning {
	readonly ifMatch: readonly string[] | "*";
	readonly mode: "replace" | "change";
	readonly by: string;
	readonly resolves?: readonly string[];
}
interface Saved {
	readonly post: PostView;
	readonly merge: MergeOutcome;
	readonly changed: boolean;
	readonly own: readonly string[];
	readonly isTrailing: boolean;
	readonly cameIn: readonly CameIn[];
}
interface Search {
	start(): void;
	stop(): Promise<void>;
	state(): KeptState;
	find(query: string, at: {
		readonly offset: number;
		readonly limit: number;
	}, signal?: AbortSignal): Promise<SearchAnswer>;
}
interface SearchAnswer {
	readonly results: readonly SearchResult[];
	readonly total: number;
	readonly isLoose: boolean;
	readonly meant: string | undefined;
	readonly state: KeptState;
}
interface SearchResult extends Excerpt {
	readonly post: PostView;
}
interface SentFile {
	readonly name: string;
	readonly bytes: Uint8Array;
}
interface Series {
	readonly title: string;
	readonly about: Named | undefined;
	readonly place: number | undefined;
	readonly before: Named | undefined;
	readonly after: Named | undefined;
}
interface ServedSites {
	counts(): {
		readonly listed: number;
		readonly awake: number;
	};
	refresh(): Promise<void>;
	invite(site: OtherSite, account: string, by: string): Promise<string | undefined>;
}
interface SessionView {
	readonly id: string;
	readonly startedAt: string;
	readonly seenAt: string;
	readonly agent: string;
}
interface Sessions {
	start(account: AuthorView, about: {
		readonly agent: string;
	}): Promise<{
		readonly token: string;
		readonly id: string;
	}>;
	authenticate(token: string): Promise<{
		readonly id: string;
		readonly account: AuthorView;
	} | undefined>;
	end(name: string, id: string): Promise<boolean>;
	endAll(name: string, by: string): Promise<AuthorView | undefined>;
	list(account: AuthorView): Promise<readonly SessionView[]>;
}
interface SettingsOptions {
	readonly isGuess?: boolean;
}
interface SetupOffer {
	isOpen(): boolean;
	stateOf(token: string): "open" | "wrong" | "used" | "expired";
	use<T>(make: () => Promise<T>): Promise<T | "used">;
}
interface SharedWork {
	doneMs(): Promise<number>;
	take(): Promise<boolean>;
	done(atMs?: number): Promise<void>;
	release(): Promise<void>;
}
interface Sibling {
	readonly value: Uint8Array;
	readonly contentType: string;
	readonly indexes: readonly IndexEntry[];
	readonly userMeta: Readonly<Record<string, string>>;
	readonly isTombstone: boolean;
	readonly vtag: string;
	readonly lastModifiedMs: number;
}
interface SiblingState {
	readonly largest: number;
	readonly merges: number;
	readonly refused: number;
}
interface SiteDates {
	longDate(iso: string): string;
	wholeDay(date: string): string;
	shortDate(iso: string): string;
	shortDateOfYear(iso: string): string;
	commentDate(iso: string): string;
	exactDate(iso: string): string;
	timeOfDay(ms: number): string;
	exactTime(ms: number): string;
	month(month: string): string;
	monthOfYear(number: string): string;
	shortMonth(number: string): string;
	year(year: string): string;
}
interface SiteSettings {
	readonly title: string;
	readonly tagline: string;
	readonly about: string;
	readonly aboutPicture: string;
	readonly colophon: string;
	readonly stuff: readonly {
		readonly name: string;
		readonly url: string;
	}[];
	readonly menu: readonly {
		readonly name: string;
		readonly url: string;
	}[];
	readonly language: string;
	readonly timeZone: string;
	readonly spamSince: number | null;
	readonly spamBefore: number;
	readonly look: Look;
	readonly kinds: readonly Kind[];
}
interface SpamCheck {
	check(submission: Submission): Promise<Verdict>;
	report(kind: "spam" | "ham", submission: Submission): Promise<ReportAnswer>;
	verifyKey(): Promise<KeyAnswer>;
	state(): CheckState;
	refusal?(): string | undefined;
	stop(): void;
}
interface SpamJudge {
	judge(input: CommentInput, sender: CommentSender): Promise<Judgement>;
	refusal(): string | undefined;
}
interface SpamReports {
	waiting(): Promise<{
		readonly due: readonly string[];
		readonly count: number;
		readonly isMore: boolean;
	}>;
	claim(key: string): Promise<DueReport | undefined>;
	accepted(report: DueReport): Promise<void>;
	forget(): Promise<number>;
	counted(): number | undefined;
	onDue(listener: () => void): () => void;
}
interface Speech {
	readonly words: Words;
	readonly admin?: AdminWords;
	readonly dates: SiteDates;
	readonly isEnglish: boolean;
	readonly isRightToLeft: boolean;
	readonly number: (count: number) => string;
	readonly form: (forms: Forms, count: number) => string;
	readonly list: (texts: readonly string[]) => string;
	readonly comma: string;
	readonly stop: string;
	readonly compare: (a: string, b: string) => number;
}
interface StoreErrorOptions extends ErrorOptions {
	readonly node?: string | undefined;
}
interface Submission extends Omit<CommentText, "clock">, CommentVisitor {
	readonly createdAtMs: number;
	readonly permalink: string;
	readonly isEdit: boolean;
	readonly language?: string | undefined;
	readonly said?: "true" | "false";
}
interface Sweeper {
	start(): void;
	stop(): Promise<void>;
	sweepOnce(sinceMs: number): Promise<{
		readonly seen: number;
		readonly healed: number;
	}>;
	healed(): number;
}
interface TagCount {
	readonly tag: string;
	readonly name: string;
	readonly count: number;
}
interface TextFields {
	readonly summary: string;
}
interface Timer {
	cancel(): void;
}
interface TlsConnection extends Connection {
	readonly commonName: string | undefined;
}
interface TlsIdentity {
	readonly cert: string;
	readonly key: string;
	readonly ca: string;
}
interface TokenInput {
	readonly name: string;
	readonly scope: Scope;
	readonly expiresAt?: string | null;
	readonly secret?: string;
}
interface TokenView {
	readonly id: string;
	readonly name: string;
	readonly scope: Scope;
	readonly createdAt: string;
	readonly expiresAt: string | null;
	readonly usedAt: string | null;
}
interface Tokens {
	create(input: TokenInput): Promise<TokenView & {
		readonly token: string;
	}>;
	list(): Promise<readonly TokenView[]>;
	authenticate(token: string): Promise<{
		readonly name: string;
		readonly scope: Scope;
	} | undefined>;
	end(id: string): Promise<boolean>;
}
interface Translation extends Named {
	readonly language: string;
}
interface Uploads {
	receive<T>(request: Request, act: (files: readonly SentFile[]) => Promise<T>): Promise<T>;
	hold<T>(bytesMax: number, act: () => Promise<T>): Promise<T>;
}
interface Web {
	readonly blog: Blog;
	readonly carrying: Carrying;
	readonly clock: Clock;
	readonly log: Log;
	readonly config: HttpConfig;
	readonly cluster?: () => Promise<ClusterReport>;
	readonly imports?: Imports;
	readonly sites?: ServedSites;
	readonly library?: Library;
	readonly isBeside: boolean;
	readonly search?: Search;
	readonly pictures?: Pictures;
	readonly downloads?: Downloads;
	readonly assets: Assets;
	readonly links: Links;
	readonly rendered: RenderedPosts;
	readonly pages: PageServer;
	readonly writer: (headers: Headers) => Promise<Writer | undefined>;
	readonly frames: Frames;
	readonly related: Related;
	readonly lately: ReadLately;
	readonly made: MadeLately;
	readonly uploads: Uploads;
	readonly spam: SpamJudge;
}
interface WholeFile {
	read(): Promise<Uint8Array | undefined>;
	replace(bytes: Uint8Array): Promise<void>;
}
interface WriteTuning {
	readonly w?: Quorum;
	readonly dw?: Quorum;
}
interface Writer {
	readonly name: string;
	readonly displayName: string;
}
type AdminWords = Said<English>;
type AuthorProfile = Pick<AuthorView, "displayName" | "email" | "url">;
type BroughtAs = "created" | "updated" | "unchanged";
type CallOwn = (at: {
	readonly host: string;
	readonly port: number;
}) => Connection | undefined;
type CausalContext = Uint8Array & {
	readonly [brand]: "CausalContext";
};
type CheckState = "well" | "unset" | "away" | "refused";
type CommentStamp = "good" | "young" | "old" | "absent" | "forged" | "exempt";
type CommentStatus = "approved" | "pending" | "spam" | "deleted";
type ContentHash = `'sha256-${string}'`;
type CopyStep = {
	readonly kind: "post";
	readonly id: string;
	readonly view: PostView | undefined;
} | {
	readonly kind: "rest";
} | {
	readonly kind: "copy";
	readonly copy: Copy;
} | {
	readonly kind: "gap";
	readonly gap: CopyGap;
};
type CopyType = "posts" | "revisions" | "drafts" | "comments" | "media" | "sites" | "counters" | "quarantine";
type DataValue = string | number | boolean | readonly string[];
type English = typeof entrance & typeof desk & typeof versions & typeof comments & typeof site & typeof moving;
type Env = {
	Bindings: NodeBindings;
	Variables: {
		isDressed?: true;
	};
};
type ErasureKind = "post" | "comment" | "person";
type Forms = {
	readonly other: string;
} & {
	readonly [form in Exclude<Intl.LDMLPluralRule, "other">]?: string;
};
type JobBucket = {
	readonly type: string;
	readonly bucket: string;
} & ({
	readonly field?: never;
} | {
	readonly field: string;
	readonly equals: string;
} | {
	readonly field: string;
	readonly from: string;
	readonly to: string;
});
type JobFunction = {
	readonly arg?: JsonValue;
	readonly keep?: boolean;
} & ({
	readonly language: "erlang";
	readonly module: string;
	readonly function: string;
} | {
	readonly language: "javascript";
	readonly source: string;
} | {
	readonly language: "javascript";
	readonly name: string;
});
type JobKey = Location & {
	readonly keyData?: JsonValue;
};
type JsonValue = null | boolean | number | string | readonly JsonValue[] | {
	readonly [name: string]: JsonValue;
};
type JudgePassword = (password: string, known: readonly string[]) => Promise<string | undefined>;
type KeyAnswer = {
	readonly kind: "valid";
} | {
	readonly kind: "invalid";
} | {
	readonly kind: "refused";
	readonly reason: string;
} | {
	readonly kind: "unset";
} | {
	readonly kind: "unknown";
	readonly reason: string;
};
type ListingName = {
	readonly kind: "all";
} | {
	readonly kind: "tag";
	readonly tag: string;
} | {
	readonly kind: "month";
	readonly month: string;
	readonly timeZone?: string;
};
type LogLevel = "debug" | "info" | "warn" | "error";
type MapReducePhase = {
	readonly map: JobFunction;
} | {
	readonly reduce: JobFunction;
};
type MergeOutcome = "none" | "clean" | "conflict" | "pending";
type Named = Pick<PostEntry, "slug" | "kind" | "title">;
type OfMachine = "clock" | "dice" | "log" | "passwords";
type OnMachine<T> = Omit<T, OfMachine> & Partial<Pick<T, OfMachine & keyof T>>;
type PostAddress = {
	readonly slug: string;
} | {
	readonly alias: string;
};
type PostData = Readonly<Record<string, DataValue>>;
type PostFieldName = Exclude<keyof PostFields, (typeof rareNames)[number]>;
type PostInput = Partial<PostFields>;
type PostKind = "post" | "page";
type PostStatus = "draft" | "published" | "deleted";
type PresetName = (typeof presetNames)[number];
type QueuedPost = Pick<PostFields, "title" | "slug" | "kind" | "status">;
type Quorum = "one" | "quorum" | "all" | "default" | number;
type ReaderChoice = "mail" | "post" | "none";
type RelationProperties = Readonly<Record<string, string | number>>;
type RenderedInput = Pick<PostView, "id" | "revision" | "body" | "summary" | "home">;
type ReportAnswer = "accepted" | "refused" | "later";
type Role = "admin" | "editor" | "author";
type Said<P> = P extends string ? string : P extends {
	readonly other: string;
} ? Forms : {
	readonly [name in keyof P]: Said<P[name]>;
};
type Scope = "read" | "write" | "admin";
type SettingsChange = Partial<Omit<SiteSettings, "kinds">> & {
	readonly kinds?: readonly KindChange[];
};
type Shelf = "draft" | "scheduled" | "published" | "deleted" | "conflict";
type SlugAnswer = {
	readonly kind: "post";
	readonly post: PostView;
} | {
	readonly kind: "moved";
	readonly slug: string;
	readonly kindOfPost: PostKind;
} | {
	readonly kind: "gone";
} | {
	readonly kind: "hidden";
} | {
	readonly kind: "none";
};
type StoreChange = {
	readonly kind: "post";
	readonly id: string;
	readonly slugs: readonly string[];
	readonly listings: readonly ListingName[];
	readonly related?: readonly string[];
} | {
	readonly kind: "comment";
	readonly postId: string;
} | {
	readonly kind: "settings";
};
type Verdict = {
	readonly kind: "ham";
} | {
	readonly kind: "spam";
} | {
	readonly kind: "discard";
} | {
	readonly kind: "unknown";
	readonly reason: string;
};
type Words = Said<typeof english>;

export {};
