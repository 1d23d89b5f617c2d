#include "warehouse/windows/subtrees.h"

#include "base/merkle.h"

namespace paxledger::warehouse {

void AppendSubtree(std::vector<Subtree>* subtrees, Subtree next) {
  while (!subtrees->empty()) {
    const Subtree& left = subtrees->back();
    const bool is_left_child = (left.first >> left.level) % 2 == 0;
    if (left.level != next.level || left.end() != next.first || !is_left_child) break;
    next = {left.first, left.level + 1, merkle::NodeHash(left.hash, next.hash)};
    subtrees->pop_back();
  }
  subtrees->push_back(next);
}

Digest RootOf(const std::vector<Subtree>& subtrees) {
  Digest root = subtrees.back().hash;
  for (size_t i = subtrees.size() - 1; i-- > 0;) root = merkle::NodeHash(subtrees[i].hash, root);
  return root;
}

}  // namespace paxledger::warehouse
