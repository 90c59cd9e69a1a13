# Checks the protocols of a design document on each push: copy this file to .github/workflows/,
# and replace URL with the address of Splitbrain's Git repository.
#
# The protocols are scripts next to the document, such as docs/design/lease.sb. Every property
# must hold; a violation is annotated on the property's line in the pull request.
name: Design
on: [push, pull_request]
jobs:
  protocols:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
      - run: cargo install --locked --git URL splitbrain
      - run: splitbrain check docs/design/*.sb
