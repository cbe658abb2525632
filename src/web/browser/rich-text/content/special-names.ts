const names =
  `init main name file all str repr dict class call future pycache proto tests mocks doc len eq lt hash
  iter enter exit slots version getitem setitem getattr setattr [A-Z]+`.split(/\s+/)

/** Identifiers such as `__init__`, which are not meant as bold text. */
export const specialName = new RegExp(`^__(?:${names.join('|')})__$`)
