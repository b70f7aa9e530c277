// steered_switch PORTS: the switch of `rehearse --distance`, for measurements. Reads lines "FROM TO DELAY_MS LOSS
// JITTER_MS MBIT". Prints its figures as a line of JSON at its start and after each line.
#include <iostream>
#include <string>

#include "cli/rehearse/packet_switch.hpp"

int main(int count, char** words) {
  if (count != 2) return 2;
  const std::size_t ports = std::stoul(words[1]);
  cli::PacketSwitch between(ports);
  for (;;) {
    const planner::drills::SwitchSeen seen = between.figures();
    std::cout << R"({"frames":)" << seen.frames << R"(,"lost":)" << seen.lost << R"(,"late_ms":)" << seen.late_ms
              << R"(,"peak":)" << seen.peak << R"(,"processor_s":)" << seen.processor << "}" << std::endl;
    std::size_t from = 0, to = 0;
    cli::Passage passage;
    if (!(std::cin >> from >> to >> passage.delay_ms >> passage.loss >> passage.jitter_ms >> passage.mbit)) return 0;
    if (from >= ports || to >= ports) return 2;
    passage.line = static_cast<int>(from * ports + to);
    between.set(from, to, passage);
  }
}
