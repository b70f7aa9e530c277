#!/bin/sh
# The page of site.yml. A POST stores the number in its body, and a GET prints all of them.
if [ "$REQUEST_METHOD" = POST ]; then
  echo "$(head -c "$CONTENT_LENGTH")" >>/numbers/list && printf 'Content-Type: text/plain\r\n\r\nstored\n' && exit
  printf 'Status: 500 Internal Server Error\r\n\r\nnot stored\n'
else
  printf 'Content-Type: text/plain\r\n\r\n'
  cat /numbers/list
fi
