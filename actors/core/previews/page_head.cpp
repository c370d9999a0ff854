#include "actors/core/previews/page_head.hpp"

#include "actors/core/previews/ascii.hpp"
#include "actors/core/previews/page_text.hpp"
#include "schema/limits/previews.hpp"

#include <map>
#include <optional>

namespace parley::core {

namespace {

/// Returns the charset that a Content-Type names, or an empty text.
std::string_view charset_in(std::string_view type) {
  constexpr std::string_view mark = "charset=";
  auto rest = ascii::from(type, mark);
  ascii::take(rest, rest.find_first_not_of("\"' ", mark.size()));
  return rest.substr(0, rest.find_first_of("\"'; "));
}

/// Finds the texts of a head as they are written. If the head has no title it reads on, because
/// some frameworks stream their tags into the body.
class head_scanner {
public:
  explicit head_scanner(std::string_view page) : rest_(page) {
    while (!has_ended_ && skip_behind("<"))
      read_markup();
  }

  bool has_ended() const noexcept {
    return has_ended_;
  }

  /// Returns the text of the first of these names that has one.
  std::string_view best_of(std::initializer_list<std::string_view> names) const {
    for (auto name : names)
      if (auto text = found_.at(name); !text.empty())
        return text;
    return {};
  }

private:
  /// The attributes that count in a `meta` or a `base`.
  struct attributes {
    std::string_view name, property, content, charset, http_equiv, href;
  };

  bool skip_behind(std::string_view mark) {
    rest_ = ascii::from(rest_, mark);
    return !ascii::take(rest_, mark.size()).empty();
  }

  void skip(std::string_view letters) {
    ascii::take(rest_, rest_.find_first_not_of(letters));
  }

  void note(std::string_view name, std::string_view text) {
    for (auto& [known, first] : found_)
      if (first.empty() && ascii::is(name, known))
        first = ascii::trimmed(text);
  }

  /// Reads what follows a `<`.
  void read_markup() {
    auto first = rest_.empty() ? ' ' : ascii::lower(rest_.front());
    if (first == '!' || first == '?')
      skip_behind(rest_.starts_with("!--") ? "-->" : ">");
    else if (first == '/' || (first >= 'a' && first <= 'z'))
      read_element(ascii::take(rest_, rest_.find_first_of(" \t\r\n\f/>", 1)));
  }

  void read_element(std::string_view tag) {
    if (!in_body_ && !rest_.empty() && (ascii::is(tag, "/head") || ascii::is(tag, "body"))) {
      in_body_ = true;
      has_ended_ = !best_of({"og:title", "twitter:title", "title"}).empty();
    }
    auto all = read_attributes();
    if (all && ascii::is(tag, "base"))
      note("base", all->href);
    if (all && ascii::is(tag, "meta")) {
      note(all->property, all->content);
      note(all->name, all->content);
      note("charset",
           ascii::is(all->http_equiv, "content-type") ? charset_in(all->content) : all->charset);
    }
    for (std::string_view end :
         {"</title", "</script", "</style", "</noscript", "</template", "</svg"})
      if (auto inner = rest_; ascii::is(tag, end.substr(2)) && skip_behind(end))
        note(tag, inner.substr(0, inner.size() - rest_.size() - end.size()));
  }

  /// Returns nothing if the page ends within the tag.
  std::optional<attributes> read_attributes() {
    attributes result;
    for (;;) {
      skip(" \t\r\n\f/");
      if (rest_.empty() || rest_.front() == '>')
        return skip_behind(">") ? std::optional{result} : std::nullopt;
      auto name = ascii::take(rest_, rest_.find_first_of(" \t\r\n\f/>=", 1));
      auto value = read_value();
      if (ascii::is(name, "name"))
        result.name = value;
      else if (ascii::is(name, "property"))
        result.property = value;
      else if (ascii::is(name, "content"))
        result.content = value;
      else if (ascii::is(name, "charset"))
        result.charset = value;
      else if (ascii::is(name, "http-equiv"))
        result.http_equiv = value;
      else if (ascii::is(name, "href"))
        result.href = value;
    }
  }

  std::string_view read_value() {
    skip(ascii::blanks);
    if (!rest_.starts_with('='))
      return {};
    rest_.remove_prefix(1);
    skip(ascii::blanks);
    if (!rest_.starts_with('"') && !rest_.starts_with('\''))
      return ascii::take(rest_, rest_.find_first_of(" \t\r\n\f>"));
    auto quote = ascii::take(rest_, 1);
    auto value = ascii::take(rest_, rest_.find(quote));
    skip_behind(quote);
    return value;
  }

  std::string_view rest_;
  bool in_body_ = false;
  bool has_ended_ = false;
  std::map<std::string_view, std::string_view> found_{{"og:title", ""},
                                                      {"twitter:title", ""},
                                                      {"title", ""},
                                                      {"og:description", ""},
                                                      {"twitter:description", ""},
                                                      {"description", ""},
                                                      {"og:site_name", ""},
                                                      {"og:image", ""},
                                                      {"og:image:url", ""},
                                                      {"base", ""},
                                                      {"twitter:image", ""},
                                                      {"charset", ""}};
};

} // namespace

page_head read_page_head(std::string_view page, std::string_view type) {
  head_scanner head{page};
  auto charset = page.starts_with("\xef\xbb\xbf") ? "utf-8" : charset_in(type);
  if (charset.empty())
    charset = head.best_of({"charset"});
  auto text = [&head, charset](std::initializer_list<std::string_view> names, size_t most) {
    return page_text(head.best_of(names), charset, most);
  };
  auto url = [&text](std::initializer_list<std::string_view> names) {
    auto result = text(names, 2 * limits::link_bytes);
    return result.size() <= limits::link_bytes ? result : "";
  };
  return {
    text({"og:title", "twitter:title", "title"}, limits::link_title_bytes),
    text({"og:description", "twitter:description", "description"}, limits::link_description_bytes),
    text({"og:site_name"}, limits::link_title_bytes),
    url({"og:image", "og:image:url", "twitter:image"}),
    url({"twitter:image"}),
    url({"base"})};
}

bool has_whole_head(std::string_view page) {
  return head_scanner{page}.has_ended();
}

} // namespace parley::core
