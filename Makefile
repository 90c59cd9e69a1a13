# The two commands: `make serve` and `make test`. All of them install what is missing, and a step
# that is already done takes no time. The scripts in tools/ say what each does.

.PHONY: serve dev dev-visualizer dev-page build offline package install docs font test check ci test-all test-docs test-itf fuzz schedules bench clean help

serve: ## build the page and open it in a browser, rebuilt when a source changes
	@tools/serve.sh

dev: ## the same for changing it: the page loads itself again after each change
	@tools/serve.sh --dev

dev-visualizer: ## the same without the tools and the documentation, which builds sooner
	@tools/serve.sh --dev --no-tools

dev-page: ## that page built once, without a server: enough for most browser tests
	@tools/dev-page.sh

build: ## a static site in dist/, for any directory of any host, with the documentation
	@tools/build.sh
	@tools/site.sh

offline: ## the whole page in one file that opens by a double click
	@tools/offline.sh

package: ## what a release has, in packages/: page, npm package, wheel, single file, program of this machine
	@tools/package.sh

install: ## the program `splitbrain`, with the page inside it
	@tools/install.sh rust
	@cargo install --path . --locked --features page,wasmtime

docs: ## the documentation alone, in dist/docs/ beside the page
	@tools/site.sh

font: ## the subset of Inter in www/fonts/ and the table of its advances, which are committed
	@tools/font.sh

test: ## the native tests but the thorough ones; needs only rustup
	@tools/test.sh quick

check: ## for daily work: format, Clippy and those tests
	@tools/test.sh format clippy quick

ci: ## everything that a change can break, natively and in the browsers
	@tools/test.sh quick rest

test-all: export TEST_SEED ?= $(shell printf %d 0x$$(git rev-parse HEAD | cut -c1-7))
test-all: ## that with more cases and the commit's own seeds, then other engines, benchmarks, fuzz targets, cargo doc and cargo install
	@SLOW_TESTS=1 tools/test.sh quick rest; status=$$?; tools/test.sh benches rustdoc wasm webkit wasmtime install && exit $$status

test-docs: ## figures in sites of real documentation generators
	@tools/docs.sh

test-itf: ## traces exchanged with Quint and itf-py
	@tools/itf.sh

fuzz: ## coverage-guided fuzzing of every parser, ten minutes in all
	@tools/fuzz.sh

schedules: ## 100,000 generated schedules of faults for each protocol
	@tools/install.sh rust
	@FAULT_SCHEDULES=$${FAULT_SCHEDULES:-100000} cargo test --release --locked -p splitbrain-protocols --test protocols -- fault_schedules:: --nocapture

bench: ## events per second, seek time, frame times, sizes
	@tools/bench.sh

clean: ## remove what was built here (installed tools stay)
	rm -rf dist offline packages target tests/browser/node_modules

help: ## this list
	@grep -E '^[a-z-]+:.*##' Makefile | sed -E 's/:[^#]*## /\t/'
