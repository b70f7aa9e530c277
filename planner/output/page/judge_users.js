// Finds the parts that cannot work without a part. It follows application/dependencies.cpp.
/* global stops */
/* exported usedBy, usersOf, blockersOf */

/** @type {(parts: Part[]) => number[][]} Lists the users of each part that is not declared optional. */
function usedBy(parts) {
  /** @type {number[][]} */
  const users = parts.map(() => []);
  parts.forEach((part, user) => {
    for (const used of part.uses) if (parts[used].optional !== "declared") users[used].push(user);
  });
  return users;
}

/** @type {(users: number[][], part: number) => number[]} Lists direct and indirect users, the nearest first. */
function usersOf(users, part) {
  const found = new Set([part]);
  for (const used of found) for (const user of users[used]) found.add(user);
  return [...found].slice(1);
}

/** @type {(parts: Part[], outcomes: Outcome[]) => Outcome[][]} Lists the stopped parts that each part needs. */
function blockersOf(parts, outcomes) {
  const users = usedBy(parts);
  /** @type {Outcome[][]} */
  const blockedBy = parts.map(() => []);
  outcomes.forEach((outcome, used) => {
    if (stops(outcome)) for (const user of usersOf(users, used)) blockedBy[user].push(outcome);
  });
  return blockedBy;
}
