#!/bin/sh
# This script serves the page of site.yml. A POST stores the number in its body, and a GET prints all of them.
answer() { printf 'Status: %s\r\nContent-Type: text/plain\r\n\r\n' "$1"; }

if [ "$REQUEST_METHOD" != POST ]; then
  answer '200 OK'
  cat /numbers/list
elif number=$(head -c "$CONTENT_LENGTH") && echo "$number" >>/numbers/list; then
  answer '200 OK'
else
  answer '500 Internal Server Error'
fi
