// Finds the passwords that a name or an option announces. It reads the text word by word and knows no grammar, so it
// serves for any language, for a command inside a string, and for a file with a syntax error.
#include <algorithm>
#include <array>
#include <bitset>
#include <set>
#include <unordered_set>

#include "planner/base/docker/password_search.hpp"
#include "planner/base/docker/password_values.hpp"
#include "planner/base/docker/variables.hpp"
#include "planner/base/text/pieces.hpp"
#include "planner/base/text/text_lines.hpp"
#include "planner/base/text/word_list.hpp"

namespace planner::docker {
namespace {

/// After one of `programs`, each of `words` announces a password. Source: the manual page of each program.
struct ProgramOption {
  enum class Form { argument, attached, after_user, subcommand };
  std::string_view programs, words;
  Form form = Form::argument;
  int skipped = 0;  // This many arguments stand between the word and the password.
};

constexpr auto kProgramOptions = std::to_array<ProgramOption>({
    {" mariadb mariadb-admin mariadb-dump mysql mysqladmin mysqlcheck mysqldump mysqlsh ", " -p ",
     ProgramOption::Form::attached},
    {" cqlsh cypher-shell login mongo mongodump mongorestore mongosh rabbitmqadmin sshpass ", " -p "},
    {" keydb-cli redis-benchmark redis-cli valkey-cli ", " -a AUTH auth "},
    {" mosquitto_pub mosquitto_sub sqlcmd ", " -P "},
    {" ldapadd ldapmodify ldapsearch ldapwhoami ", " -w "},
    {" curl etcdctl ", " -u -su -fu -sfu -fsu --user --proxy-user ", ProgramOption::Form::after_user},
    {" stats ", " auth ", ProgramOption::Form::after_user},
    {" IDENTIFIED identified ", " BY by "},
    {" --sentinel SENTINEL sentinel ", " auth-pass ", ProgramOption::Form::argument, 1},
    {" rabbitmqctl ", " add_user authenticate_user change_password ", ProgramOption::Form::argument, 1},
    {" htpasswd ", " -nb -bn -nbB -Bbn ", ProgramOption::Form::argument, 1},
    {" htpasswd ", " -b -bc -cb -bB -Bb -Bbc ", ProgramOption::Form::argument, 2},
    {" alias host ", " set add ", ProgramOption::Form::subcommand, 3},  // These are commands of MinIO's client.
});

/// Returns the programs of all options, so that one look-up rules out most words.
std::unordered_set<std::string_view> all_programs() {
  std::unordered_set<std::string_view> programs;
  for (const ProgramOption& option : kProgramOptions)
    text::Separators(" ").for_each_piece(option.programs, [&](std::string_view name) { programs.insert(name); });
  return programs;
}

constexpr bool in_setting_name(char c) { return in_variable(c) || c == '-' || c == '.'; }

class PasswordScanner {
 public:
  PasswordScanner(std::string_view text, Searched kind, std::vector<Password>& found)
      : text_(text), kind_(kind), found_(found) {}

  void scan() {
    while (next_ < text_.size()) {
      begin_ = next_;
      if (!in_setting_name(text_[next_++])) {
        if (programs_.any() && ends_command(begin_)) programs_.reset();
        continue;
      }
      while (next_ < text_.size() && in_setting_name(text_[next_])) ++next_;
      end_ = next_;
      if (!read_program_option() && !read_assignment()) read_separate_value();
    }
    if (!aliases_.empty()) add_anchors();
  }

 private:
  std::string_view word() const { return text_.substr(begin_, end_ - begin_); }
  char at(std::size_t offset) const { return offset < text_.size() ? text_[offset] : '\0'; }
  char before(std::size_t offset) const { return offset == 0 ? '\n' : text_[offset - 1]; }

  /// A command may go on in the next line, but not in one that has another key.
  bool ends_command(std::size_t offset) const {
    if (at(offset) != '\n') return at(offset) == ';' || at(offset) == '|' || text_.substr(offset).starts_with("&&");
    std::size_t end = text::after_blanks(text_, offset + 1);
    while (in_setting_name(at(end))) ++end;
    return at(end) == ':';
  }

  /// The dash of a list item and the word "export" may stand before the first word.
  bool is_first_in_line(std::size_t offset) const {
    std::string_view start = text_.substr(0, text::before_blanks(text_, offset));
    for (const std::string_view lead : {"-", "export", "#"})
      if (start.ends_with(lead)) start = start.substr(0, text::before_blanks(text_, start.size() - lead.size()));
    return start.empty() || start.ends_with('\n');
  }

  bool add(ValueBounds value, Evidence evidence) { return add(value, evidence, word()); }

  bool add(ValueBounds value, Evidence evidence, std::string_view name) {
    constexpr std::size_t kLongestReadTwice = 1000;  // This limit keeps the time linear.
    const bool is_added = add_password(text_, {value.begin, value.end - value.begin, name}, evidence, found_);
    if (is_added || value.end - value.begin > kLongestReadTwice) next_ = std::max(next_, value.end);
    return is_added;
  }

  bool read_program_option() {
    static const std::unordered_set<std::string_view> kPrograms = all_programs();
    if (programs_.none() && !kPrograms.contains(word())) return false;
    for (std::size_t i = 0; i < kProgramOptions.size(); ++i) {
      if (programs_[i] && read_option(kProgramOptions[i])) return true;
      if (kProgramOptions[i].form == ProgramOption::Form::subcommand) programs_.reset(i);  // It must follow directly.
      if (at(end_) != ':' && text::is_listed(word(), kProgramOptions[i].programs)) programs_.set(i);
    }
    return false;
  }

  bool read_option(const ProgramOption& option) {
    constexpr std::size_t kShortOption = 2;
    const std::size_t name_end = word().starts_with("--") || text::is_listed(word(), option.words)
                                     ? end_
                                     : std::min(end_, begin_ + kShortOption);
    const std::string_view name = text_.substr(begin_, name_end - begin_);
    if (!text::is_listed(name, option.words) || (name_end < end_ && !name.starts_with('-'))) return false;
    end_ = name_end;
    ValueBounds value = option.form == ProgramOption::Form::attached ? ValueBounds() : argument_after(text_, end_);
    const bool is_attached = value.begin == value.end && before(begin_) != at(end_) && at(end_) != ',';
    if (is_attached) value = attached_value(end_ + (at(end_) == '=' ? 1 : 0));
    for (int i = 0; i < option.skipped && value.begin < value.end; ++i) value = argument_after(text_, value.end);
    if (option.form == ProgramOption::Form::after_user) skip_user(value);
    if (at(value.begin) != '-') add(value, Evidence::strong, name.starts_with('-') ? name : "a command");
    return true;
  }

  void skip_user(ValueBounds& login) const {
    const std::string_view whole = text_.substr(login.begin, login.end - login.begin);
    const std::size_t colon = whole.find(':', whole.starts_with("${") ? whole.find('}') : 0);
    login.begin = colon == std::string_view::npos ? login.end : login.begin + colon + 1;
  }

  /// Returns the value that follows the word without a blank. It ends with the quotes or the argument around both.
  ValueBounds attached_value(std::size_t offset) const {
    const char opening = before(begin_);
    const bool is_option = word().starts_with('-');
    if (is_quote_mark(at(offset)) && at(offset) != opening) return word_at(text_, offset);
    if (is_quote_mark(opening) && before(begin_ - 1) != '\\') return up_to_quote(text_, offset, opening);
    if (opening == '\0' && is_option) return up_to_quote(text_, offset, '\0');
    const bool has_own_line =
        is_first_in_line(begin_) && (!is_option || before(text::before_blanks(text_, begin_)) == '-');
    return kind_ == Searched::file && has_own_line ? rest_of_line_at(text_, offset) : word_at(text_, offset);
  }

  /// Reads NAME=value, "name": value, ${NAME:-value}, <name>value and define('NAME', 'value').
  bool read_assignment() {
    std::size_t sign = end_;
    while (is_quote_mark(at(sign)) || at(sign) == '\\' || (at(sign) == ']' && sign > end_)) ++sign;
    const bool is_quoted = sign > end_;
    sign = text::after_blanks(text_, sign);
    if (before(begin_) == '{' && before(begin_ - 1) == '$') return read_default();
    if (at(sign) == '=') return read_after_equals(sign);
    if (at(sign) == ':') return read_after_colon(sign, is_quoted);
    if (at(sign) == '>' && before(begin_) == '<')
      return add(up_to_quote(text_, sign + 1, '<'), evidence_of_name(word()));
    if (at(sign) != ',' || !is_quoted || begin_ == 0 || before(begin_ - 1) != '(') return false;
    return add(word_at(text_, text::after_blanks(text_, sign + 1)), evidence_of_name(word()));
  }

  bool read_default() {
    end_ = begin_ + std::min(word().find('-'), word().size());
    const Evidence evidence = evidence_of_name(word());
    if (evidence == Evidence::none) return true;
    const ValueBounds variable = up_to_quote(text_, begin_ - 2, '}');
    add(variable, evidence);
    return true;
  }

  bool read_after_equals(std::size_t sign) {
    const Evidence evidence = evidence_of_name(word());
    if (evidence == Evidence::none || at(sign + 1) == '=') return false;
    if (sign == end_ && at(sign + 1) != '>') return add(attached_value(sign + 1), evidence);
    const std::size_t offset = text::after_blanks(text_, sign + (at(sign + 1) == '>' ? 2 : 1));
    if (at(offset) == '{' || at(offset) == '[') return false;
    return add(is_first_in_line(begin_) ? rest_of_line_at(text_, offset) : word_at(text_, offset), evidence);
  }

  /// A colon also follows a word in a sentence, a host and an image, so the name must stand where a key does.
  bool read_after_colon(std::size_t sign, bool is_quoted) {
    const Evidence evidence = evidence_of_name(word());
    if (evidence == Evidence::none) return false;
    const std::size_t start = begin_ - (is_quoted && begin_ > 0 ? 1 : 0), offset = text::after_blanks(text_, sign + 1);
    const char lead = before(text::before_blanks(text_, start));
    const bool is_header = text::same_word(word(), "authorization") || word().starts_with("X-");
    const bool is_in_object = (lead == '{' || lead == ',') && is_quote_mark(at(offset));
    if (offset == sign + 1 && !is_quoted && !is_header && !is_in_object && !text::is_end_of_line(text_, offset))
      return false;
    if (is_first_in_line(start)) return read_yaml_value(start, offset, evidence);
    if (!is_quoted && (is_quote_mark(before(begin_)) || before(begin_) == '\0'))
      return add(up_to_quote(text_, offset, before(begin_)), evidence);
    if (at(offset) == '{' || at(offset) == '[' || !(is_quoted || is_header || lead == '{' || lead == ',')) return false;
    ValueBounds value = word_at(text_, offset);
    // A plain value in braces may have several words, and a header may have a scheme before its token.
    for (bool goes_on = value.begin == offset; goes_on && at(value.end) == ' ' && in_variable(at(value.end + 1));
         goes_on = !is_header)
      value.end = word_at(text_, value.end + 1).end;
    return add(value, evidence);
  }

  bool read_yaml_value(std::size_t key, std::size_t offset, Evidence evidence) {
    for (const std::string_view tag : {"!override", "!reset"})
      if (text_.substr(offset).starts_with(tag)) offset = text::after_blanks(text_, offset + tag.size());
    ValueBounds value = rest_of_line_at(text_, offset);
    const std::string_view line = text_.substr(offset, std::max(value.end, offset) - offset);
    if (line.starts_with('{') || line.starts_with('[')) return false;
    if (line.starts_with('*')) aliases_.insert(line.substr(1));
    const bool is_block = (line.starts_with('|') || line.starts_with('>')) && line.size() <= 3;
    const bool is_anchor = line.starts_with('&') && line.find(' ') == std::string_view::npos;
    const ValueBounds below = lines_below(text_, key, is_block);
    if (is_block || line.empty() || line.starts_with('#')) return add(below, evidence);
    if (is_anchor) evidence = Evidence::weak;  // It may begin a mapping, or be a password that lacks its quotes.
    value.end = std::max(value.end, below.end);
    return add(value, evidence);
  }

  /// Reads --password value, a line such as "requirepass value", and PASSWORD 'value' in SQL.
  void read_separate_value() {
    if (word() == "on" && text_.substr(end_).starts_with(" >")) {  // It is a rule for a user of Redis.
      add(word_at(text_, end_ + 2), Evidence::strong);
      return;
    }
    const bool is_option = word().starts_with('-') || text::is_listed(word(), " masterauth requirepass ");
    const bool has_quotes = at(end_) == ' ' && is_quote_mark(at(end_ + 1)) && in_variable(at(end_ + 2));
    const bool may_be_setting = at(end_) == ' ' && text::starts_line(text_, begin_);
    if (!is_option && !has_quotes && !may_be_setting && word() != "Bearer") return;
    const Evidence evidence = word() == "Bearer" ? Evidence::weak : evidence_of_name(word());
    if (evidence == Evidence::none) return;
    const ValueBounds value = argument_after(text_, end_);
    const bool ends_line = text::is_end_of_line(text_, value.end + (at(value.end) == ';' ? 1 : 0));
    if (at(value.begin) == '-' || (may_be_setting && !is_option && !has_quotes && !ends_line)) return;
    add(value, evidence == Evidence::strong ? evidence : Evidence::weak);
  }

  /// The value of "PASSWORD: *name" stands after "&name".
  void add_anchors() {
    for (std::size_t mark = text_.find('&'); mark != std::string_view::npos; mark = text_.find('&', next_)) {
      for (begin_ = end_ = mark + 1; in_setting_name(at(end_));) ++end_;
      next_ = end_;
      if (aliases_.contains(word())) add(rest_of_line_at(text_, text::after_blanks(text_, end_)), Evidence::strong);
    }
  }

  std::string_view text_;
  Searched kind_;
  std::vector<Password>& found_;
  std::size_t begin_ = 0, end_ = 0;  // These are the offsets of the current word.
  std::size_t next_ = 0;
  std::bitset<kProgramOptions.size()> programs_;  // The current command has named the programs of these options.
  std::set<std::string_view> aliases_;
};

}  // namespace

void add_passwords_by_name(std::string_view text, Searched kind, std::vector<Password>& found) {
  PasswordScanner(text, kind, found).scan();
}

}  // namespace planner::docker
