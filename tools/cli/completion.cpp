#include "tools/cli/completion.hpp"

#include <CLI/CLI.hpp>

// Each script follows the commands that are typed already, and offers what may come there.

namespace parley::cli {

namespace {

using CLI::detail::find_and_replace;

/// `row` for each command, with where it is (@AT@) and what may follow it (@WORDS@).
std::string table_of(const CLI::App& app, const std::string& row, const std::string& at = "/",
                     std::string options = "") {
  for (auto x : app.get_options())
    for (auto& name : x->get_lnames())
      if (at == "/" || x != app.get_help_ptr())
        options += " --" + name;
  std::string commands;
  std::string below;
  for (auto x : app.get_subcommands({})) {
    commands += " " + x->get_name();
    below += table_of(*x, row, at + x->get_name() + "/", options);
  }
  return find_and_replace(find_and_replace(row, "@AT@", at), "@WORDS@", commands + options) + below;
}

std::string script_of(const CLI::App& app, const std::string& row, const std::string& script) {
  return find_and_replace(find_and_replace(script, "@NAME@", app.get_name()), "@TABLE@\n",
                          table_of(app, row));
}

} // namespace

std::string bash_completion(const CLI::App& app) {
  return script_of(app, "    [@AT@]='@WORDS@'\n", R"sh(_@NAME@() {
  local -A after=(
@TABLE@
  )
  local at=/ word
  for word in "${COMP_WORDS[@]:1:COMP_CWORD-1}"; do
    [[ -z ${after["$at$word/"]-} ]] || at+=$word/
  done
  mapfile -t COMPREPLY < <(compgen -W "${after[$at]}" -- "${COMP_WORDS[COMP_CWORD]}")
}
complete -o default -F _@NAME@ @NAME@
)sh");
}

std::string zsh_completion(const CLI::App& app) {
  return script_of(app, "  @AT@ '@WORDS@'\n", R"sh(#compdef @NAME@
local -A after=(
@TABLE@
)
local at=/ word
for word in ${words[2,CURRENT-1]}; do
  [[ -z ${after[$at$word/]} ]] || at+=$word/
done
compadd -- ${=after[$at]} || _files
)sh");
}

std::string fish_completion(const CLI::App& app) {
  return script_of(app, "    case @AT@; printf '%s\\n'@WORDS@\n", R"sh(function __@NAME@_after
  switch $argv[1]
@TABLE@
    case '*'; return 1
  end
end
function __@NAME@_words
  set -l at /
  for word in (commandline -opc)[2..]
    __@NAME@_after $at$word/ >/dev/null; and set at $at$word/
  end
  __@NAME@_after $at
end
complete -c @NAME@ -a '(__@NAME@_words)'
)sh");
}

} // namespace parley::cli
