#include "planner/base/yaml/yaml_source.hpp"

#include <algorithm>

#include "planner/base/text/size_limits.hpp"
#include "planner/base/text/text_lines.hpp"
#include "planner/base/yaml/yaml_comments.hpp"

namespace planner::yaml {
namespace {

/// Returns the `|`, `>-` or `|+` that begins a block scalar. The result is empty for other nodes.
std::string_view block_header(std::string_view yaml, const YamlNode& node) {
  if (!node.is_scalar()) return {};
  const std::string_view all = yaml.substr(node.at, node.end - node.at);
  std::size_t at = 0;
  while (text::has_at(all, at, '&') || text::has_at(all, at, '!'))
    at = text::next_token(all, all.find_first_of(" \t\r\n", at));
  if (!text::has_at(all, at, '|') && !text::has_at(all, at, '>')) return {};
  return all.substr(at, all.find_first_of(" \t\r\n", at) - at);
}

}  // namespace

YamlSource::YamlSource(std::string_view yaml) : index_(text::index_text(yaml)) {
  YamlNodes read = read_yaml_nodes(yaml, text::kDeepestYaml);
  if (read.mistake) return;
  is_valid_ = true;
  nodes_ = std::move(read.nodes);
  comments_ = comments_of(index_, nodes_);
  for (const YamlAlias& alias : read.aliases) {
    aliases_.emplace(std::pair(alias.parent, alias.position), alias);
    aliased_.insert(nodes_[alias.parent].children[alias.position]);
  }
  for (const YamlNode& node : nodes_)
    if (const std::string_view header = block_header(yaml, node); !header.empty()) block_headers_[node.end] = header;
}

const YamlNode& YamlSource::key_of(const Slot& map, std::size_t entry) const {
  return nodes_[nodes_[map.node].children[2 * entry]];
}

const YamlAlias* YamlSource::alias_at(std::size_t parent, std::size_t position) const {
  const auto found = aliases_.find({parent, position});
  return found == aliases_.end() ? nullptr : &found->second;
}

/// Moves `lead` over the anchor and the tag.
void YamlSource::find_content(Slot& slot) const {
  const YamlNode& node = nodes_[slot.node];
  std::size_t limit = node.end;
  if (node.is_mapping() && !node.in_brackets && !alias_at(slot.node, 0))
    limit = nodes_[node.children.front()].at;  // The first key may have an anchor of its own.
  slot.content = text::next_token(text(), slot.lead);
  while (slot.content < limit && (text()[slot.content] == '&' || text()[slot.content] == '!')) {
    slot.lead = std::min(text().find_first_of(" \t\r\n", slot.content), node.end);
    slot.content = text::next_token(text(), slot.lead);
  }
  slot.end = node.end;
  if (slot.content >= node.end) slot.content = slot.end = slot.lead;
}

Slot YamlSource::root() const {
  Slot slot{.begin = nodes_.front().at, .lead = nodes_.front().at};
  find_content(slot);
  return slot;
}

Slot YamlSource::slot_of(std::size_t parent, std::size_t position, std::size_t previous_end) const {
  const YamlNode& around = nodes_[parent];
  const YamlAlias* alias = alias_at(parent, position);
  Slot slot{.role = around.is_mapping() ? Slot::Role::entry : Slot::Role::item,
            .node = around.children[position],
            .is_alias = alias != nullptr,
            .in_brackets = around.in_brackets};
  if (around.is_mapping()) {
    const YamlAlias* key_alias = alias_at(parent, position - 1);
    const YamlNode& key = nodes_[around.children[position - 1]];
    const std::size_t key_end = key_alias ? key_alias->end : key.end, colon = text::next_token(text(), key_end);
    slot.begin = key_alias ? key_alias->at : key.at;
    slot.lacks_colon = !text::has_at(text(), colon, ':');
    slot.lead = slot.lacks_colon ? key_end : colon + 1;
  } else if (around.in_brackets) {
    slot.begin = slot.lead = alias ? alias->at : nodes_[slot.node].at;
  } else {
    slot.begin = text::next_token(text(), previous_end);
    slot.lead = std::min(slot.begin + 1, text().size());
  }
  if (!around.in_brackets) slot.indent = slot.begin - text::line_begin(text(), slot.begin);
  if (alias) {
    slot.content = alias->at;
    slot.end = alias->end;
  } else {
    find_content(slot);
  }
  return slot;
}

std::vector<Slot> YamlSource::slots_in(const Slot& collection) const {
  const YamlNode& node = nodes_[collection.node];
  const std::size_t stride = node.is_mapping() ? 2 : 1;
  std::vector<Slot> slots;
  slots.reserve(node.children.size() / stride);
  for (std::size_t position = stride - 1; position < node.children.size(); position += stride)
    slots.push_back(slot_of(collection.node, position, slots.empty() ? collection.content : slots.back().end));
  return slots;
}

const YamlNode* YamlSource::node_at(text::SourceRange where) const {
  if (where.line < 1) return nullptr;
  const std::size_t at = offset_of(where);
  // Of the nodes that begin at one offset, the innermost is the last.
  const auto after = std::ranges::upper_bound(nodes_, at, {}, &YamlNode::at);
  return after == nodes_.begin() || (after - 1)->at != at ? nullptr : &*(after - 1);
}

std::string_view YamlSource::written_at(text::SourceRange where) const {
  const YamlNode* node = node_at(where);
  if (node == nullptr || !node->is_scalar() || block_headers_.contains(node->end)) return {};
  std::string_view written = part(node->at, node->end);
  if (written.starts_with('&')) written.remove_prefix(text::after_blanks(written, written.find_first_of(" \t")));
  const bool anchor_after_tag = written.starts_with('!') && written.find(" &") != std::string_view::npos;
  return anchor_after_tag || written.find('\n') != std::string_view::npos ? std::string_view() : written;
}

std::span<const text::Comment> YamlSource::comments_in(std::size_t begin, std::size_t end) const {
  const auto first_from = [&](std::size_t offset) {
    return std::ranges::partition_point(
        comments_, [&](const text::Comment& comment) { return comment.text.data() < text().data() + offset; });
  };
  return {first_from(begin), first_from(std::max(begin, end))};
}

std::size_t YamlSource::end_of_lines(const Slot& slot) const {
  const auto header = block_headers_.find(slot.end);
  const bool keeps_blank = header != block_headers_.end() && header->second.find('+') != std::string_view::npos;
  std::size_t end = text::end_of_line(text(), slot.end);
  while (true) {
    const std::size_t line = text::next_line(text(), end), word = text::after_blanks(text(), line);
    if (word == text().size()) return end;
    const bool deeper_comment = text()[word] == '#' && word - line > slot.indent;
    if (!deeper_comment && !(keeps_blank && text::is_end_of_line(text(), word))) return end;
    end = text::end_of_line(text(), word);
  }
}

bool YamlSource::ends_in_open_text(const Slot& slot) const {
  return block_headers_.contains(slot.end) && text::end_of_line(text(), slot.end) == text().size();
}

}  // namespace planner::yaml
