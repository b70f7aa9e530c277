"""Env files as people type and save them, each with the value that it gives to V.

variables.py tests the program with them, and against_compose.py the table itself."""

VALUES = [
    ("V=plain\n", "plain"),
    ("V=no line end", "no line end"),
    ("V=\n", ""),
    ("V=plain # note\n", "plain"),
    ("V=a#b\n", "a#b"),
    ("  V =  spaced  \n", "spaced"),
    ("export V=1\n", "1"),
    ("V: colon\n", "colon"),
    ("V=1\nV=2\n", "2"),
    ("[db]\nV=1\n", "1"),
    ("OTHER\nV=1\n", "1"),
    ("a.b-c=1\nV=2\n", "2"),
    ("\ufeff# note\r\n\r\nV=windows\r\n", "windows"),
    ("\ufeffV='quoted'\r\n", "quoted"),
    ("V=é=*&\n", "é=*&"),
    ("V=C:\\new\\table\n", "C:\\new\\table"),
    ("V=it's\n", "it's"),
    ("V='pa$word \\' \\n'\n", "pa$word ' \\n"),
    ('A=1\nV="$A \\" \\n \\$A \\q" # note\n', '1 " \n $A \\q'),
    ('V="two\n  # lines"\n', "two\n  # lines"),
    ("V=5$\n", "5$"),
    ("V=pa$$word\n", "pa$word"),
    ("V=$(touch ran)`touch ran`\n", "$(touch ran)`touch ran`"),
    ("A=1\nV=${A}x$A\n", "1x1"),
    ("V=1\nV=${V}2\n", "12"),
    ("A=\nV=${A:-a b}${A-c}${A:+d}${A+e}\n", "a be"),
    ("A=1\nV=${B:-${C:-${D:-$A}/x}}\n", "1/x"),
    ('A=1\nV=${A:-{"a": 1}} ${B:-{"b": 2}}\n', '1 {"b": 2}'),
    ("UNUSED=$UNKNOWN\nV=1\n", "1"),
    ("V=$UNKNOWN\nV=1\n", "1"),
]

# Compose makes the unknown variable empty. Here it stays open, and the deploy names this line.
UNKNOWN = [
    ("V=${CI_TAG}\n", 1),
    ("\nV=pa$word\n", 2),
    ("V=admin:$apr1$H6usk$IgXLP/\n", 1),
    ("A=${CI_TAG}\nV=${A:-x}\n", 2),
    ("V=${A:-${B}}\n", 1),
    ("V=${A:?set it}\n", 1),
]

# The program names this line.
MALFORMED = [
    ('A=1\nV="open\n', 2),
    ("V='a' b\n", 1),
    ("two words\nV=1\n", 1),
    ("V=${A\n", 1),
]

# The program refuses these, and names the command that converts them.
ENCODED = [("V=1\r\n".encode("utf-16"), "iconv -f UTF-16"), (b"V=1\rA=2\r", "tr '"),
           (b"A=f\xfcr\nV=1\n", "iconv -f WINDOWS-1252")]
