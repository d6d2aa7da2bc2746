import{$ as xt,$a as Tt,$b as te,A as ie,Aa as Le,Ab as Rt,Ac as Gn,B as F,Ba as lt,Bb as ct,Bc as Dt,C as z,Ca as mo,D as he,Da as wn,Db as Re,Dc as Hn,E as le,Ea as vn,Eb as me,Ec as Un,F as He,Fa as kn,Fb as Se,G as it,Ga as M,Gb as bo,H as sn,Hb as ye,I as an,Ia as B,Ib as We,Ja as $,Jb as we,Ka as G,Kb as Dn,L as k,La as xn,Lb as St,M as vt,Ma as x,Mb as $e,N as ue,Na as U,Nb as Pt,O as A,Oa as be,Ob as N,P as ne,Pa as I,Pb as de,Q as _e,Qa as ee,Qb as C,Ra as Ue,Rb as Qe,S as ce,Sa as uo,Sb as ve,T as K,Tb as At,U as ln,Ua as Tn,Ub as Nt,V as lo,Va as j,Vb as ke,W as cn,Wb as W,X as kt,Xa as Je,Xb as Ee,Y as mn,Ya as re,Yb as jn,Z as H,Za as _n,Zb as Ft,_ as Ne,_a as Ln,_b as Mn,a as y,ac as De,ba as dn,bb as v,bc as In,c as yt,ca as un,cc as Bn,da as pn,db as po,dc as Ve,ec as Jn,f as R,fb as _t,g as oe,gb as ze,gc as Ot,h as ge,hb as Cn,i as V,ib as Oe,j as Be,ja as co,jb as fo,jc as Q,k as wt,ka as fn,kb as ho,kc as O,la as hn,lb as Lt,lc as zn,mb as Rn,na as gn,nb as Ct,nc as Wn,o as nn,oa as bn,ob as Sn,oc as Vn,p as at,pa as yn,pb as Pn,q as rn,qa as t,qb as An,ra as Z,rb as Nn,rc as xe,s as Y,sa as Fe,sb as Fn,t as Ge,tb as On,ub as $n,v as E,vb as En,vc as qn,w as r,wb as Ce,wc as Ke,x as _,xc as yo,y as P,yb as go,yc as $t,z as Ae,zb as S,zc as Et}from"./chunk-ODOZSMWF.js";import{a as vs,b as ks}from"./chunk-SQE76S5B.js";var gr=vs((Tm,hr)=>{"use strict";var Me=[[{color:"0, 0, 0",class:"ansi-black"},{color:"187, 0, 0",class:"ansi-red"},{color:"0, 187, 0",class:"ansi-green"},{color:"187, 187, 0",class:"ansi-yellow"},{color:"0, 0, 187",class:"ansi-blue"},{color:"187, 0, 187",class:"ansi-magenta"},{color:"0, 187, 187",class:"ansi-cyan"},{color:"255,255,255",class:"ansi-white"}],[{color:"85, 85, 85",class:"ansi-bright-black"},{color:"255, 85, 85",class:"ansi-bright-red"},{color:"0, 255, 0",class:"ansi-bright-green"},{color:"255, 255, 85",class:"ansi-bright-yellow"},{color:"85, 85, 255",class:"ansi-bright-blue"},{color:"255, 85, 255",class:"ansi-bright-magenta"},{color:"85, 255, 255",class:"ansi-bright-cyan"},{color:"255, 255, 255",class:"ansi-bright-white"}]],ta=/(https?:\/\/(?:[A-Za-z0-9#;/?:@=+$',_.!~*()[\]-]|&amp;|%[A-Fa-f0-9]{2})+)/gm,Po=class e{static escapeForHtml(o){return new e().escapeForHtml(o)}static linkify(o){return new e().linkify(o)}static ansiToHtml(o,n){return new e().ansiToHtml(o,n)}static ansiToJson(o,n){return new e().ansiToJson(o,n)}static ansiToText(o,n){return new e().ansiToText(o,n)}constructor(){this.fg=this.bg=this.fg_truecolor=this.bg_truecolor=this.link=null,this.bright=0,this.decorations=[]}setupPalette(){this.PALETTE_COLORS=[];for(let c=0;c<2;++c)for(let m=0;m<8;++m)this.PALETTE_COLORS.push(Me[c][m].color);let o=[0,95,135,175,215,255],n=(c,m,d)=>o[c]+", "+o[m]+", "+o[d],s,a,i;for(let c=0;c<6;++c)for(let m=0;m<6;++m)for(let d=0;d<6;++d)this.PALETTE_COLORS.push(n(c,m,d));let l=8;for(let c=0;c<24;++c,l+=10)this.PALETTE_COLORS.push(l+", "+l+", "+l)}escapeForHtml(o){return o.replace(/[&<>\"]/gm,n=>n=="&"?"&amp;":n=='"'?"&quot;":n=="<"?"&lt;":n==">"?"&gt;":"")}linkify(o){return o.replace(ta,n=>`<a href="${n}">${n}</a>`)}ansiToHtml(o,n){return this.process(o,n,!0)}ansiToJson(o,n){return n=n||{},n.json=!0,n.clearLine=!1,this.process(o,n,!0)}ansiToText(o,n){return this.process(o,{hyperlinks:!!(n&&n.hyperlinks)},!1)}process(o,n,s){let a=this;n==null&&(n={});let i=o.split(n.hyperlinks?/\033\[|(?=\033\]8;)/:/\033\[/),l=i.shift();n.hyperlinks&&/^\033\]8;/.test(l)&&(i.unshift(l),l=""),n.clearLine=/\r/.test(o);let c=i.map(m=>this.processChunk(m,n,s));if(n&&n.json){let m=a.processChunkJson("",n);return m.content=l,m.clearLine=n.clearLine,c.unshift(m),n.remove_empty&&(c=c.filter(d=>!d.isEmpty())),c}else c.unshift(l);return c.join("")}processChunkJson(o,n,s){n=typeof n>"u"?{}:n;let a=n.use_classes=typeof n.use_classes<"u"&&n.use_classes,i=n.key=a?"class":"color",l={content:o,fg:null,bg:null,fg_truecolor:null,bg_truecolor:null,isInverted:!1,clearLine:n.clearLine,decoration:null,decorations:[],was_processed:!1,isEmpty:()=>!l.content};n.hyperlinks&&(l.link=null);let c=o.match(/^([!\x3c-\x3f]*)([\d;]*)([\x20-\x2c]*[\x40-\x7e])([\s\S]*)/m),m=n.hyperlinks&&o.match(/^\x1B\]8;[^;\x07\x1B]*;([^\x07\x1B]*)(?:\x07|\x1B\\)([\s\S]*)/);if(m&&(c=[o,"","","m",m[2]]),!c)return l;let d=l.content=c[4],p=m?[]:c[2].split(";");if(c[1]!==""||c[3]!=="m"||!s)return l;let u=this;for(m&&(u.link=m[1]||null);p.length>0;){let f=p.shift(),g=parseInt(f);if(isNaN(g)||g===0)u.fg=u.bg=null,u.decorations=[];else if(g===1)u.addDecoration("bold");else if(g===2)u.addDecoration("dim");else if(g===3)u.addDecoration("italic");else if(g===4)u.addDecoration("underline");else if(g===5)u.addDecoration("blink");else if(g===7)u.addDecoration("reverse");else if(g===8)u.addDecoration("hidden");else if(g===9)u.addDecoration("strikethrough");else if(g===21)u.removeDecoration("bold");else if(g===22)u.removeDecoration("bold"),u.removeDecoration("dim");else if(g===23)u.removeDecoration("italic");else if(g===24)u.removeDecoration("underline");else if(g===25)u.removeDecoration("blink");else if(g===27)u.removeDecoration("reverse");else if(g===28)u.removeDecoration("hidden");else if(g===29)u.removeDecoration("strikethrough");else if(g===39)u.fg=null;else if(g===49)u.bg=null;else if(g>=30&&g<38)u.fg=Me[0][g%10][i];else if(g>=90&&g<98)u.fg=Me[1][g%10][i];else if(g>=40&&g<48)u.bg=Me[0][g%10][i];else if(g>=100&&g<108)u.bg=Me[1][g%10][i];else if(g===38||g===48){let b=g===38;if(p.length>=1){let h=p.shift();if(h==="5"&&p.length>=1){let w=parseInt(p.shift());if(w>=0&&w<=255)if(!a)this.PALETTE_COLORS||u.setupPalette(),b?u.fg=this.PALETTE_COLORS[w]:u.bg=this.PALETTE_COLORS[w];else{let L=w>=16?"ansi-palette-"+w:Me[w>7?1:0][w%8].class;b?u.fg=L:u.bg=L}}else if(h==="2"&&p.length>=3){let w=parseInt(p.shift()),L=parseInt(p.shift()),D=parseInt(p.shift());if(w>=0&&w<=255&&L>=0&&L<=255&&D>=0&&D<=255){let q=w+", "+L+", "+D;a?b?(u.fg="ansi-truecolor",u.fg_truecolor=q):(u.bg="ansi-truecolor",u.bg_truecolor=q):b?u.fg=q:u.bg=q}}}}}if(u.fg!=="ansi-truecolor"&&(u.fg_truecolor=null),u.bg!=="ansi-truecolor"&&(u.bg_truecolor=null),u.fg===null&&u.bg===null&&u.decorations.length===0&&u.link===null)return l;{let f=[],g=[],b={};return l.fg=u.fg,l.bg=u.bg,l.fg_truecolor=u.fg_truecolor,l.bg_truecolor=u.bg_truecolor,l.decorations=u.decorations,l.decoration=u.decorations.slice(-1).pop()||null,n.hyperlinks&&(l.link=u.link),l.was_processed=!0,l}}processChunk(o,n,s){n=n||{};let a=this.processChunkJson(o,n,s),i=n.use_classes;if(a.decorations=a.decorations.filter(f=>{if(f==="reverse"){a.fg||(a.fg=Me[0][7][i?"class":"color"]),a.bg||(a.bg=Me[0][0][i?"class":"color"]);let g=a.fg;a.fg=a.bg,a.bg=g;let b=a.fg_truecolor;return a.fg_truecolor=a.bg_truecolor,a.bg_truecolor=b,a.isInverted=!0,!1}return!0}),n.json)return a;if(a.isEmpty())return"";if(!a.was_processed)return a.content;let l=[],c=[],m=[],d={},p=f=>{let g=[],b;for(b in f)f.hasOwnProperty(b)&&g.push("data-"+b+'="'+this.escapeForHtml(f[b])+'"');return g.length>0?" "+g.join(" "):""};a.isInverted&&(d["ansi-is-inverted"]="true"),a.fg&&(i?(l.push(a.fg+"-fg"),a.fg_truecolor!==null&&(d["ansi-truecolor-fg"]=a.fg_truecolor,a.fg_truecolor=null)):l.push("color:rgb("+a.fg+")")),a.bg&&(i?(l.push(a.bg+"-bg"),a.bg_truecolor!==null&&(d["ansi-truecolor-bg"]=a.bg_truecolor,a.bg_truecolor=null)):l.push("background-color:rgb("+a.bg+")")),a.decorations.forEach(f=>{if(i){c.push("ansi-"+f);return}f==="bold"?c.push("font-weight:bold"):f==="dim"?c.push("opacity:0.5"):f==="italic"?c.push("font-style:italic"):f==="hidden"?c.push("visibility:hidden"):f==="strikethrough"?m.push("line-through"):m.push(f)}),m.length&&c.push("text-decoration:"+m.join(" "));let u=a.content;return(!a.link||l.length||c.length||Object.keys(d).length)&&(i?u='<span class="'+l.concat(c).join(" ")+'"'+p(d)+">"+u+"</span>":u='<span style="'+l.concat(c).join(";")+'"'+p(d)+">"+u+"</span>"),a.link&&/^(https?|ftp|mailto|file):/i.test(a.link)&&(u='<a href="'+a.link.replace(/"/g,"&quot;")+'">'+u+"</a>"),u}addDecoration(o){this.decorations.indexOf(o)<0&&this.decorations.push(o)}removeDecoration(o){let n=this.decorations.indexOf(o);for(;n>=0;)this.decorations.splice(n,1),n=this.decorations.indexOf(o)}};hr.exports=Po});function jt({label:e,text:o,onChange:n,diagnostics:s,reveal:a}){let i=V(null),[l,c]=R(),m=V({label:e,text:o,onChange:n});m.current={label:e,text:o,onChange:n},oe(()=>{let p;return import("./codeview-XU47I3GY.js").then(({CodeView:u})=>{let{label:f,text:g,onChange:b}=m.current,h=b&&(w=>m.current.onChange?.(w));i.current&&c(p=new u(i.current,f,g,h))},()=>c("failed")),()=>p?.destroy()},[]);let d=l==="failed"?void 0:l;return ge(()=>d?.setText(o),[d,o]),oe(()=>d?.mark(s??[]),[d,s]),oe(()=>a&&d?.reveal(a),[d,a]),t(y,{children:[!l&&t(be,{}),l==="failed"&&t(x,{tone:"bad",children:r(`This part of the page could not be loaded. Reload it.
页面的这一部分加载失败，请刷新页面。`)}),t("div",{class:"editor",ref:i,hidden:!d})]})}function Qn(e){let[o,n]=e,s=o===255&&n===254?"utf-16le":o===254&&n===255?"utf-16be":"utf-8";try{let a=new TextDecoder(s,{fatal:!0}).decode(e);return a.includes("\0")?void 0:a.replace(/\r\n?/g,`
`)}catch{return}}function Kn(e){let o=new Map,n=0;return e.split(/\r?\n/).forEach((s,a)=>{let[,i,l=""]=/^\s*([^\s=]+)\s*=\s?(.*)$/s.exec(s)??[];i?o.set(i,l):s.trim()&&(n||=a+1)}),{values:Object.fromEntries(o),bad:n}}async function Mt(e){if(e.size>16777216)throw new ce(r(`{name} is larger than 16 MiB.
{name} 超过 16 MiB。`,{name:e.name}));let o=Qn(new Uint8Array(await e.arrayBuffer()));if(o===void 0)throw new ce(r(`{name} is not text in UTF-8. Save it as UTF-8, and open it again.
{name} 不是 UTF-8 文本。请另存为 UTF-8 后重新打开。`,{name:e.name}));return o}Y(["off","已关闭"]);var Ts={crontab:"crontab",systemd:"systemd",dkron:"Dkron",nomad:"Nomad","xxl-job":"XXL-JOB",cronicle:"Cronicle",kubernetes:"Kubernetes"},_s=e=>e==="crontab"||e==="systemd",Xn="*";async function Ls(e,o){let n=["format","node","timezone","user","smtp","kind","cron"],{format:s="",node:a,...i}=Object.fromEntries(n.map(u=>[u,re(e,u).trim()])),l=re(e,"text"),c=l.trim()?[...o,{name:s,text:l}]:o,m=a===Xn?{anywhere:!0}:{node:a},{parts:d,notes:p}=await H("POST","/v1/import",{format:s,files:c,...m,...i});if(d.length>1)throw new ce(r(`These jobs do not fit into one file. Import fewer, or use rota import --out.
这些作业无法放入一个文件。请分批导入，或使用 rota import --out。`));return{name:`${s}.hcl`,text:d[0]??"",notes:p}}function wo({name:e,label:o,options:n}){return t("label",{class:"field",children:[o,t("select",{name:e,children:n.map(([s,a])=>t("option",{value:s,children:a},s))})]})}function Cs(){let[e,o]=R(""),n=v(F("/v1/nodes",{q:e.trim()})).data,s=(n?.items??[]).filter(({status:l})=>l!=="left").map(({name:l})=>[l,l]),[a,i]=R(!1);return n?.next_page_token&&!a&&i(!0),t(y,{children:[a&&t("label",{class:"field",children:[r(`Filter by name
按名称筛选`),t("input",{type:"search",autocomplete:"off",value:e,onInput:l=>o(l.currentTarget.value)})]}),t(wo,{name:"node",label:r(`Node
节点`),options:[...s,[Xn,r(`Any node
任意节点`)]]},s.join())]})}function Rs({format:e}){return t(y,{children:[_s(e)&&t(Cs,{}),t("label",{class:"field",children:[r(`Time zone
时区`),t("input",{name:"timezone",placeholder:"UTC",autocomplete:"off"})]}),t("label",{class:"field",children:[r(`User, if the entry names none
用户（条目未指定时）`),t("input",{name:"user",autocomplete:"off"})]}),t("label",{class:"field",children:[r(`Mail server
邮件服务器`),t("input",{name:"smtp",placeholder:"localhost:25",autocomplete:"off"})]}),e==="crontab"&&t(y,{children:[t(wo,{name:"kind",label:r(`Kind of crontab
crontab 类型`),options:[["",r(`By its lines
按内容判断`)],["user",r(`Of a user
用户 crontab`)],["system",r(`Of the system
系统 crontab`)],["anacron","anacron"]]}),t(wo,{name:"cron",label:r(`Its cron
cron 程序`),options:[["",r(`Not known
未知`)],["debian","Debian"],["cronie","cronie"]]})]})]})}function Yn({onImported:e,onClose:o}){let[n,s]=R("crontab"),[a,i]=R([]),[l,c]=R(!1),[m,d]=R({}),p=V(null),u=h=>d({error:K(h).message}),f=h=>{d({}),Promise.all(Array.from(h??[],async w=>({name:w.name,text:await Mt(w)}))).then(w=>i(L=>[...L.filter(({name:D})=>!w.some(q=>q.name===D)),...w]),u)},g=h=>{h.dataTransfer?.types.includes("Files")&&(h.preventDefault(),h.type==="drop"&&f(h.dataTransfer.files))},b=h=>{h.preventDefault(),d({busy:!0}),Ls(new FormData(h.currentTarget),a).then(e).then(o,u)};return t(Fe,{wide:!0,title:r(`Import from another scheduler
从其他调度器导入`),onClose:o,children:t("form",{class:"import",onSubmit:b,onDragOver:g,onDrop:g,children:[t("div",{class:"options",children:[t("label",{class:"field",children:[r(`Format
格式`),t("select",{name:"format",value:n,onChange:h=>s(h.currentTarget.value),children:Object.entries(Ts).map(([h,w])=>t("option",{value:h,children:w},h))})]}),t(Rs,{format:n})]}),t("label",{class:"field",children:[r(`Paste the text, or drop files here
粘贴文本，或将文件拖到此处`),t("textarea",{name:"text",class:"mono",wrap:"off",spellcheck:!1,onInput:h=>c(h.currentTarget.value.trim()!=="")})]}),a.length>0&&t("div",{class:"targets",children:[a.map(({name:h})=>t("span",{class:"tag",children:h},h)),t("button",{type:"button",class:"link",onClick:()=>i([]),children:r(`Remove the files
移除文件`)})]}),m.error&&t(x,{tone:"bad",children:m.error}),t("div",{class:"ends",children:[t("button",{type:"button",onClick:()=>p.current?.click(),children:r(`Open a file
打开文件`)}),t("input",{type:"file",multiple:!0,hidden:!0,ref:p,onChange:({currentTarget:h})=>{f(h.files),h.value=""}}),t("button",{type:"submit",class:"primary",disabled:m.busy===!0||!l&&a.length===0,children:r(`Put into the editor
放入编辑器`)})]})]})})}Y(["leader","主节点"]);var Ss=400,Ps=1e3;async function As({name:e,text:o,variables:n,shadow:s},a){let{values:i,bad:l}=Kn(n);if(l)throw new ce(r(`Line {n} of the variables is not NAME=VALUE.
变量的第 {n} 行不是 NAME=VALUE 格式。`,{n:l}),400);return H("POST",F("/v1/plan",{namespace:a,with_body:!0}),{files:[{name:e,text:o}],variables:i,shadow:s})}function Zn({name:e,text:o,variables:n,shadow:s},a){let[i,l]=R({answered:""}),[c,m]=R(0),d=V({busy:!1,missed:!1,took:0});oe(()=>{let u=0,f=()=>{u=0,m(g=>g+1)};return fn(()=>({on:["job","pool","leader"]}),()=>u||=setTimeout(f,Math.max(Ps,_n(d.current.took))))},[]),oe(()=>{if(!i.error||!Ln(i.error))return;let u=setTimeout(()=>m(f=>f+1),Tt);return()=>clearTimeout(u)},[i]);let p=JSON.stringify([e,o,n,s,a]);return oe(()=>{let u=d.current,g=setTimeout(()=>{if(u.missed=u.busy)return;u.busy=!0;let b=performance.now();As({name:e,text:o,variables:n,shadow:s},a).then(h=>l({answered:p,plan:h}),h=>l({answered:p,error:K(h)})).finally(()=>{u.busy=!1,u.took=performance.now()-b,u.missed&&m(h=>h+1)})},Ss);return()=>clearTimeout(g)},[p,e,o,n,s,a,c]),{...i,request:p}}var Pe=100,vo=({jobs:e,pools:o=[],receivers:n=[],declared:s=[]})=>e.some(a=>a.action!=="none")||[...o,...n,...s].some(({changed:a})=>a),It=({created:e,changed:o})=>e?"create":o?"update":"none",Bt=({of:e})=>e.length>Pe?t(G,{children:r(`and {n} more
另有 {n} 项`,{n:e.length-Pe})}):null;function er({of:e=[]}){return t(y,{children:e.slice(0,Pe).map(o=>t(x,{tone:"warn",children:o},o))})}function tr({error:e,onReveal:o}){return e.diagnostics.length===0?t(x,{tone:"bad",children:e.message}):t(y,{children:[e.diagnostics.slice(0,Pe).map((n,s)=>t(x,{tone:"bad",children:[n.line>0&&t("button",{class:"link place",onClick:()=>o(n),children:[n.file,":",n.line,":",n.column]})," ",t("strong",{lang:"en",children:n.summary}),t("p",{lang:"en",children:n.detail})]},s)),t(Bt,{of:e.diagnostics})]})}function Ns({job:e,zone:o}){return t("section",{class:"planned",children:[t("h3",{children:[t(S,{state:e.action})," ",t(At,{id:P(e.job)}),e.paused&&t(S,{state:"paused"}),e.shadow&&t(S,{state:"shadow"})]}),!!e.changes?.length&&t(_t,{changes:e.changes}),!!e.next?.length&&t("small",{children:r(`Due next
即将触发`)}),!!e.next?.length&&t("ol",{"aria-label":r(`Due next
即将触发`),children:e.next.map(n=>t("li",{children:t(C,{at:n,zone:o})},n))})]})}function or({of:e=[]}){return t(y,{children:e.slice(0,Pe).map(o=>t("section",{class:"planned",children:[t("h3",{children:[t(S,{state:It(o)})," ",r(`Receiver {name}, {kind}
接收方 {name}（{kind}）`,{name:P(o),kind:o.kind})]}),o.attributes&&t("small",{children:o.attributes.join(", ")})]},P(o)))})}function nr({of:e=[]}){return t(y,{children:e.slice(0,Pe).map(({kind:o,namespace:n,name:s="",...a})=>t("section",{class:"planned",children:t("h3",{children:[t(S,{state:It(a)})," ",o==="calendar"?r(`Calendar {name}
日历 {name}`,{name:P({namespace:n,name:s})}):r(`Defaults of namespace {namespace}
命名空间 {namespace} 的默认值`,{namespace:n})]})},`${o} ${n}/${s}`))})}function rr({of:e}){return t("section",{class:"planned notes",children:[t("h3",{children:r(`Notes of the import
导入说明`)}),e.length===0&&t("p",{class:"muted",children:r(`Everything was carried over.
所有内容均已转换。`)}),e.slice(0,Pe).map(({file:o,line:n,level:s,message:a},i)=>t("p",{children:[t(S,{state:s})," ",t("span",{class:"mono",children:n?`${o}:${n}`:o})," ",t("span",{lang:"en",children:a})]},i)),t(Bt,{of:e})]})}function sr({plan:e}){let o=({job:s})=>e.apply?.jobs?.find(({namespace:a,name:i})=>a===s.namespace&&i===s.name)?.schedules?.find(a=>a.timezone)?.timezone,n=e.jobs.toSorted((s,a)=>+(s.action==="none")-+(a.action==="none"));return t(y,{children:[t(er,{of:e.warnings}),e.pools?.map(s=>t("section",{class:"planned",children:t("h3",{children:[t(S,{state:It(s)})," ",r(`Pool {name}, limit {n}
资源池 {name}，上限 {n}`,{name:s.name,n:s.limit})]})},s.name)),t(or,{of:e.receivers}),t(nr,{of:e.declared}),n.slice(0,Pe).map(s=>t(Ns,{job:s,zone:o(s)},P(s.job))),t(Bt,{of:n}),!vo(e)&&t(G,{children:r(`Nothing would change.
没有任何变更。`)})]})}function ar({answer:e}){return t("div",{class:"saved",role:"status",children:[t(x,{tone:"info",children:r(`Saved.
已保存。`)}),t(er,{of:e.warnings}),t(or,{of:e.receivers}),t(nr,{of:e.declared}),e.items.slice(0,Pe).map(o=>t("section",{class:"planned",children:t("h3",{children:[t(S,{state:It(o)})," ",t(Nt,{id:P(o.job)}),o.shadow&&t(S,{state:"shadow"}),t("span",{class:"muted",children:r(`Version {version}
版本 {version}`,{version:String(o.version)})})]})},P(o.job))),t(Bt,{of:e.items})]})}var Fs=`job "hello" {
  schedule {
    cron     = "30 2 * * *"
    timezone = "Europe/Berlin"
  }

  task "greet" {
    driver  = "shell"
    command = "echo hello from $ROTA_NODE"
  }
}
`;function ir({original:e,version:o,namespace:n}){let s=`draft ${k("job")}`,[a,i]=R(()=>({...nn("sessionStorage",s)})),[l,c]=R({}),[m,d]=R(),[p,u]=R(),[f,g]=R(!1),b=V(null),h={...e,...a},{plan:w,error:L,request:D,answered:q}=Zn(h,n),se=q===D,X=l.saved?.request===D?l.saved.answer:void 0;ge(()=>at("sessionStorage",s,X?void 0:a),[s,a,X]);let Te=T=>{i(J=>({...J,...T,base:J.base??(T.text===void 0?void 0:o)})),c(J=>({...J,saved:void 0})),d(void 0)},nt=T=>c({error:K(T).message}),ae=bn({to:"apply"}),so=se&&w!==void 0&&vo(w)&&!l.busy&&!X,rt=async()=>{c({busy:!0});let T=await H("PUT",F("/v1/jobs",{namespace:n}),w?.apply);c({saved:{request:D,answer:T}}),i(J=>({...J,base:T.items.find(({job:fe})=>P(fe)===k("job"))?.version??J.base})),hn()},ht=T=>{let J=T.files?.[0];J&&Mt(J).then(fe=>Te({name:J.name,text:fe,notes:void 0}),fe=>d(K(fe).message)),T.value=""},gt=t(y,{children:[h.text!==e.text&&!X&&t("button",{onClick:()=>i({}),children:r(`Discard changes
放弃修改`)}),t("button",{onClick:()=>b.current?.click(),children:r(`Open a file
打开文件`)}),t("button",{"aria-disabled":ae!=="",title:ae||void 0,onClick:()=>g(!ae),children:r(`Import
导入`)}),f&&t(Yn,{onImported:Te,onClose:()=>g(!1)}),t("input",{type:"file",hidden:!0,ref:b,onChange:T=>ht(T.currentTarget)})]}),ao=t(y,{children:[t("label",{class:"shadow-mode",title:r(`Jobs that are new record their times and start nothing, until they are released.
新作业只记录计划时间，转为正式之前不启动运行。`),children:[t("input",{type:"checkbox",checked:h.shadow??!1,onChange:T=>Te({shadow:T.currentTarget.checked})}),r(`Shadow mode
影子模式`)]}),t(Tn,{class:"primary save",off:!so,denied:ae,onClick:()=>{rt().catch(nt)},children:r(`Save
保存`)})]});return t("div",{class:"columns workbench",children:[t($,{title:h.name,actions:gt,children:[t(jt,{label:r(`Job file
作业文件`),text:h.text,onChange:T=>Te({text:T}),diagnostics:se?L?.diagnostics.filter(({file:T})=>T===h.name):void 0,reveal:p}),t("div",{class:"card-foot",children:[t("label",{class:"field",children:[r(`Namespace
命名空间`),t("input",{value:k("ns"),placeholder:n,onInput:T=>_e({ns:T.currentTarget.value})})]}),t("label",{class:"field",children:[r(`Variables
变量`),t("textarea",{rows:1,placeholder:"NAME=VALUE",value:h.variables,onInput:T=>Te({variables:T.currentTarget.value})})]})]})]}),t($,{title:r(`What Save would do
保存后的效果`),actions:ao,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":r(`What Save would do
保存后的效果`),"aria-busy":!se,children:[a.base!==void 0&&o!==void 0&&o>a.base&&t(x,{tone:"warn",children:r(`You began with version {base}. Save would replace version {version}, which was applied since.
您的修改基于版本 {base}。保存将覆盖此后应用的版本 {version}。`,{base:String(a.base),version:String(o)})}),co.value&&t(x,{tone:"warn",children:co.value}),l.error&&t(x,{tone:"bad",children:l.error}),m&&t(x,{tone:"bad",children:m}),X&&t(ar,{answer:X}),ae&&t(x,{tone:"info",children:ae}),L&&!ae&&t(tr,{error:L,onReveal:T=>u({...T})}),a.notes&&t(rr,{of:a.notes}),w&&!X&&t(sr,{plan:w})]})})]})}function Os(){let e=gn.value?.namespaces??[];return e.includes("*")||e.includes("default")?"default":e[0]??"default"}function $s(){let e=k("job"),o=e?z(e,"/source"):null,n=v(o,{on:["job"],job:e}),{namespace:s,name:a}=Ae(e),i=k("ns").trim()||(e?s:Os());return t(B,{title:r(`Apply
应用`),fill:!0,children:[n.data?.verified===!1&&t(x,{tone:"info",children:[r(`This block uses variables or locals, which are not kept with it. Add them again.
此配置块使用的变量或局部值未被保存，请重新添加。`)," ",t("a",{href:he(e,"source",{form:"json"}),children:r(`What runs
实际生效`)})]}),Dt.value?e?t(I,{of:n.error||n.of===o?n:{},children:({text:l,form:c,version:m})=>t(ir,{version:m,original:{name:`${a}.${c}`,text:l,variables:""},namespace:i},[Dt.value,e].join())}):t(ir,{original:{name:"jobs.hcl",text:Fs,variables:""},namespace:i},Dt.value):t(be,{})]})}var ko=200,Es=2e3;function je(e,o,n){let s=F(e,{...o,page_token:k("page")}),[a,i]=R({list:s,row:0}),l=Math.max(a.list===s?a.row:0,ue("row")),c=Math.min((Math.floor((l+ko/2)/ko)+1)*ko,Es),m=F(e,{...o,page_token:k("page"),per_page:c}),d=v(m,n),p=V(s);p.current=s;let u=wt((f,g)=>{let b=p.current;i(h=>h.list===b&&g<=h.row?h:{list:b,row:g})},[]);return{...d,rows:d.data?.items??(d.error&&[]),outdated:po(d.of)!==po(m),onRange:u}}function Xe({list:{data:e}}){if(!e)return null;let o=e.next_page_token;return t("div",{class:"pager",children:[t("span",{children:o?r(`{n} rows, and more
已加载 {n} 行，还有更多`,{n:e.items.length}):r(`{n} row|{n} rows
共 {n} 行`,{n:e.items.length})}),k("page")&&t("a",{href:A({page:null,row:null}),children:r(`Newest
最新`)}),o&&t("a",{href:A({page:o,row:null}),children:r(`Older
更早`)})]})}function lr({list:e,empty:o,...n}){let s=e.data?.next_page_token;return t(y,{children:[t(U,{of:e}),t(O,{...n,tall:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:!e.error&&o}),(s??k("page"))&&t("div",{class:"card-foot",children:[k("page")&&t("a",{href:A({page:null}),children:r(`First page
第一页`)}),s&&t("a",{href:A({page:s}),children:r(`Next page
下一页`)})]})]})}function xo({of:{principal:e,kind:o,claimed:n,address:s}}){let a=[e&&_(o),n&&r(`name not proven
名称未经验证`),s].filter(Boolean).join(" · ");return t("span",{title:`${e??_(o)} · ${a}`,children:[e??_(o)," ",t("small",{children:a})]})}var Ds=()=>[{title:r(`Time
时间`),width:Q,cell:e=>t(C,{at:e.time})},{title:r(`Change
操作`),width:160,cell:e=>_(e.command)},{title:r(`Subject
对象`),cell:({subject:e})=>t(te,{text:e})},{title:r(`By
操作者`),cell:e=>t(xo,{of:e})}];function js(){let e={subject:k("subject").trim(),principal:k("principal").trim()},o=je("/v1/audit",e,{on:["audit"]});return t(B,{title:r(`Audit
审计`),fill:!0,children:[t(ye,{children:[t(We,{name:"subject",label:r(`Filter by subject
按对象筛选`),main:!0}),t(We,{name:"principal",label:r(`Who, exactly
操作者（全名）`)})]}),t(U,{of:o}),t(O,{main:!0,label:r(`Audit
审计`),columns:Ds(),rows:o.rows,outdated:o.outdated,keyOf:({seq:n})=>String(n),onRange:o.onRange,empty:!o.error&&r(`No change matches the filter.
没有符合条件的操作。`)}),t(Xe,{list:o})]})}var Ms=.85;function pe({used:e,limit:o,text:n}){let s=o>0?Math.min(e/o,1):0;return t("span",{class:"meter",children:[t("span",{class:"track",children:t("span",{class:s>=Ms?"warn":"busy",style:{width:`${s*100}%`}})}),n??`${E(e)} / ${E(o)}`]})}function mt(e){let o=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4),n=e/1024**o;return`${n.toFixed(o>0&&n<10?1:0)} ${["B","KiB","MiB","GiB","TiB"][o]??""}`}var To=(e=0)=>`${Math.round(e*100)}%`,Is=e=>`${e.days?.join(",")??""} ${[e.from,e.to].join("–")} ${e.timezone??"UTC"}: ${r(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min??0,max:e.max??0})}`;function Bs({steps:e}){return t("span",{class:"spaced",children:e.map(({request:o,state:n,name:s,error:a})=>t("span",{title:a,children:t(S,{state:n,children:[s,_(n),a].filter(Boolean).join(" · ")})},o))})}var Js=()=>[{title:r(`Time
时间`),width:Q,cell:({at:e})=>t(C,{at:e})},{title:r(`Decision
决策`),width:150,cell:({kind:e,nodes:o,want:n})=>`${e==="up"?r(`Up
扩容`):r(`Down
缩容`)} ${o} → ${n}`},{title:r(`Load
负载`),width:80,show:"minor",cell:({load:e})=>To(e)},{title:r(`Reason
原因`),cell:({reason:e})=>t(te,{text:e})},{title:r(`Steps
步骤`),cell:Bs}];function zs({events:e}){let o=e.flatMap(({steps:n})=>n.flatMap(({state:s,request:a})=>s==="missing"?a:[])).join(", ");return o===""?null:t(x,{tone:"bad",children:[r(`Nothing is bought: the machines of {requests} have not joined. End them at the provider, then:
已停止购买：{requests} 的机器未加入。请先在供应方释放它们，然后执行：`,{requests:o})," ",t("code",{children:"rota autoscale resume"})]})}function Ws({settings:e}){let o=v("/v1/nodes/summary",{on:["node","run"],every:5e3}).data,n=s=>o?o.servers[s]+o.workers[s]:0;return t("div",{class:"card padded",children:t(ee,{rows:[[r(`Provider
提供方`),e.provider?_(e.provider):r(`off
已关闭`)],[r(`Nodes ready
就绪节点`),o&&String(n("ready_for_jobs"))],[r(`Load
负载`),o&&t(pe,{used:n("load"),limit:n("capacity")})],[r(`Bounds
范围`),e.provider&&r(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min??0,max:e.max??0})],[r(`Other bounds
分时段范围`),e.hours?.map(Is).join(" · ")],[r(`Most in an hour
每小时最多新增`),e.max_per_hour],[r(`Managed join tokens
所管理工作节点的加入令牌`),e.worker_tokens?.join(", ")],[r(`Up above
扩容阈值`),e.provider&&To(e.scale_up_at)],[r(`Down below
缩容阈值`),e.provider&&To(e.scale_down_at)],[r(`Window
观察窗口`),e.provider&&Se(e.window)],[r(`Rest before up
扩容冷却`),e.provider&&Se(e.up_cooldown)],[r(`Rest before down
缩容冷却`),e.provider&&Se(e.down_cooldown)]]})})}function Vs(){let e=v("/v1/autoscale",{on:["node","audit"],every:5e3});return t(B,{title:r(`Autoscaling
自动伸缩`),children:t(I,{of:e,children:({settings:o,events:n})=>t(y,{children:[t(zs,{events:n}),t(Ws,{settings:o}),t($,{title:r(`Decisions
决策`),children:o.provider||n.length>0?t(O,{label:r(`Decisions
决策`),columns:Js(),rows:n,keyOf:({index:s})=>String(s),empty:r(`None so far.
暂无。`)}):t(G,{children:[t("p",{children:r(`Autoscaling is off. An admin turns it on with:
自动伸缩未开启。管理员可用以下命令开启：`)}),t("code",{children:"rota autoscale set --help"})]})})]})})})}Y(["off","已关闭"]);var _o=["30 2 * * *","*/15 9-17 * * MON-FRI","0 6 1 * *","@weekly"],qs=["UTC",...Intl.supportedValuesOf("timeZone")];function Gs({dst:e}){if(!e)return null;let o=e==="gap"?r(`The clock skips its time, so it runs right after the gap.
该时间被时钟跳过，因此在其后立即运行。`):r(`The clock shows this time twice.
该时间会出现两次。`);return t("span",{class:"spaced",title:o,children:[t(S,{state:"late",children:_(e)}),o]})}var Hs=e=>[{title:r(`Due
计划时间`),width:Q,cell:({time:o})=>t(C,{at:o,zone:e})},{title:e,width:230,show:"minor",cell:({time:o})=>t("span",{class:"mono local",children:o})},{title:r(`From now
距现在`),width:130,cell:({time:o})=>t(Qe,{at:o})},{title:r(`Daylight saving
夏令时`),cell:Gs}];function Lo({name:e,label:o,placeholder:n,list:s}){return t("label",{class:"field",children:[o,t("input",{name:e,class:e==="expr"?"mono":"","data-key":e==="expr"?"/":void 0,list:s,value:k(e),placeholder:n,spellcheck:!1,autocomplete:"off",onInput:a=>_e({[e]:a.currentTarget.value})})]})}function Us(){let e=k("expr").trim()||_o[0],o=k("tz").trim()||"UTC",n=v(F("/v1/cron",{expr:e,tz:o,after:k("after").trim(),lang:Ge.value}),{every:1e4});return t(B,{title:r(`Cron
Cron`),zone:M(void 0,o),children:[t("div",{class:"card padded cron",children:[t(Lo,{name:"expr",label:r(`Expression
表达式`),placeholder:_o[0]??""}),t(Lo,{name:"tz",label:r(`Time zone
时区`),placeholder:o,list:"zones"}),t(Lo,{name:"after",label:r(`After
之后`),placeholder:"2027-03-27T00:00:00Z"}),t("datalist",{id:"zones",children:qs.map(s=>t("option",{value:s},s))}),t("p",{class:"spaced",children:[t("span",{class:"muted",children:r(`Minute, hour, day of month, month, day of week; or with seconds first. Try:
依次为分、时、日、月、星期，最前面可加秒。例如：`)}),_o.map(s=>t("a",{class:"tag mono",href:A({expr:s}),children:s},s))]})]}),t(I,{of:n,children:({words:s,timezone:a,times:i})=>t($,{title:s,class:"cron-times",children:t(O,{label:r(`Due times
计划时间`),columns:Hs(a),rows:i,keyOf:({time:l})=>l,empty:r(`It is never due again.
不会再触发。`)})})})]})}Y(["leader","主节点"]);function Qs({from:e,until:o,restarted:n}){let s=me(N(o)-N(e)),a=n?r(`for at most {duration}; nodes were down
最多持续{duration}，期间节点停机`,{duration:s}):r(`for {duration}
持续{duration}`,{duration:s});return{id:`outage ${e??""}`,at:N(e),kind:"leader",state:"no_leader",subject:"",detail:a}}var Ks=()=>[{title:r(`Time
时间`),width:Q,cell:({at:e,job:o})=>t(C,{at:e,job:o})},{title:r(`Kind
类型`),width:110,show:"minor",cell:({kind:e})=>_(e)},{title:r(`Event
事件`),width:130,cell:({state:e})=>t(S,{state:e})},{title:r(`Subject
对象`),share:16,cell:({subject:e,job:o})=>o?t(ke,{id:o}):e?t(Ee,{names:[e]}):t(de,{})},{title:r(`Details
详情`),cell:({subject:e,job:o,detail:n})=>t(te,{text:[o&&e,n].filter(Boolean).join(" · "),job:o})},{title:r(`Run
运行`),width:134,show:"minor",cell:({run:e})=>t(W,{id:e})}],Xs="draining,maintenance,standby,faulty,down,left";function Ys(){let e=v("/v1/outages",{on:["leader"],every:1e4}),o=v("/v1/nodes?role=server&per_page=1000",{on:["node"]}),n=v(`/v1/nodes?role=worker&state=${Xs}&per_page=1000`,{on:["node"]}),s=v("/v1/notifications?namespace=*&per_page=1000",{on:["notification"]}),a=[e,o,n,s],i=[...dn.value,...e.data?.items.map(Qs)??[],...[o,n].flatMap(({data:c})=>c?.items.map(m=>un(m,m.set_status))??[]),...s.data?.items.map(c=>pn(c))??[]],l=[...new Map(i.map(c=>[c.id,c])).values()].filter(({kind:c})=>!k("kind")||c===k("kind")).sort((c,m)=>m.at-c.at);return t(B,{title:r(`Events
事件`),fill:!0,children:[t(ye,{children:[t(we,{name:"kind",label:r(`Kind
类型`),all:r(`Any kind
所有类型`),words:["leader","node","notification"]}),t("span",{class:"muted",children:r(`The cluster keeps times without a leader, the status last set for each node, and undelivered notifications. The rest is what this tab has seen.
集群保留无主时段、各节点最近设置的状态和未送达的通知，其余为本标签页观察到的事件。`)})]}),t(U,{of:a.find(({error:c})=>c)??{}}),t(O,{main:!0,label:r(`Events
事件`),columns:Ks(),rows:a.every(({data:c,error:m})=>c??m)?l:void 0,keyOf:({id:c})=>c,empty:r(`Nothing has happened.
没有事件。`)})]})}var Zs=250;function Ye({dryRun:e}){let o=V(null),[n,s]=R(),[a,i]=R(!0);return oe(()=>{let l=o.current?.closest("form");if(!l)return;let[c,m]=[0,0],d=async()=>{let u=m,f=l.checkValidity()?await e(new FormData(l)).catch(g=>t(x,{tone:"warn",children:K(g).message})):r(`Fill in the required fields to see a preview.
填写必填项后显示预览。`);u===m&&(s(f),i(!1))},p=()=>{m++,i(!0),clearTimeout(c),c=setTimeout(()=>{d()},Zs)};return d(),l.addEventListener("input",p),()=>{clearTimeout(c),l.removeEventListener("input",p)}},[e]),t("div",{class:"preview",ref:o,"aria-live":"polite","aria-busy":a,children:[t("h3",{children:r(`Preview
预览`)}),n]})}var Co=["missed","overlap","paused","blackout","calendar","shadow","superseded","restored"],Jt=10;function ea({job:e}){let o=P(e),n=Object.values(e.excluded??{}).reduce((s,a)=>s+a,0);return t("p",{children:[ie(o),": ",t(C,{at:e.first,job:o})," – ",t(C,{at:e.last,job:o})," ",n>0&&r(`Times that the schedule excludes: {n}.
被计划排除的时间：{n} 个。`,{n})," ",Ft(e.note??"",o)]})}function Ro(e){let o=s=>e.reduce((a,i)=>a+i[s],0),n=e.flatMap(s=>s.jobs);return t(y,{children:[t("p",{children:[t("strong",{children:r(`{n} run will be queued.|{n} runs will be queued.
将有 {n} 次运行加入队列。`,{n:o("queued")})})," ",o("left_out")>0&&r(`Times left out because they may have run already: {n}.
因可能已运行而略过的时间：{n} 个。`,{n:o("left_out")})]}),n.slice(0,Jt).map((s,a)=>t(ea,{job:s},a)),n.length>Jt&&r(`and {n} more
另有 {n} 项`,{n:n.length-Jt})]})}function So({queued:e,jobs:o}){if(e===0)throw new ce(o[0]?.note??r(`Nothing was queued: no time in this period needs a run.
未加入队列：此时间范围内没有需要运行的时间。`))}var mr=({zone:e})=>t(y,{children:[t("div",{class:"columns",children:[t(fo,{name:"from",label:r(`From
从`),zone:e,required:!0}),t(fo,{name:"to",label:r(`Until
至`),zone:e,hint:r(`Not included. The default is now.
不含此时间。默认为现在。`)})]}),t(ze,{name:"parallel",type:"number",min:1,placeholder:"1",label:r(`Concurrent runs
并发运行数`),hint:r(`More than 1 requires the overlap policy allow.
大于 1 时，重叠策略须为 allow。`)})]}),dr=(e,o)=>({from:ho(e,"from",o),to:ho(e,"to",o),parallel:re(e,"parallel")});function ur(e){let o=P(e),n=M(o),s=e.spec?.params??[],a=(l,c)=>{let m=re(l,"times"),d={...dr(l,n),again:m==="again",failed:m==="failed",dry_run:c};return H("POST",z(o,"/backfill",d),{params:On(l,s)})},i=l=>a(l,!1).then(So);return{verb:r(`Backfill
回填`),icon:"play",body:t(y,{children:[t("p",{children:r(`Runs the current version once for each scheduled time in a past period, oldest first.
按当前版本，从早到晚为过去一段时间内的每个计划时间运行一次。`)}),t(mr,{zone:n}),t(Oe,{name:"times",label:r(`Times to run
要运行的时间`),options:[["",r(`Times that have had no run
尚未运行的时间`)],["failed",r(`Times whose latest run failed
最近一次运行失败的时间`)],["again",r(`All times, even if they have run
所有时间，包括已运行的`)]]}),t(Fn,{params:s}),t(Ye,{dryRun:async l=>Ro([await a(l,!0)])})]}),targets:e.schedules.length>0?[{name:ie(o),requires:Ct(o),perform:i}]:[]}}var pr=e=>({verb:r(`Cancel queued runs
取消排队的运行`),icon:"cross",dangerous:!0,body:t("p",{children:r(`All queued times of this job are removed from the queue. Runs that have started continue.
此作业所有排队中的时间将移出队列。已启动的运行不受影响。`)}),targets:[{name:ie(e),requires:Ct(e),perform:()=>H("DELETE",z(e,"/backfill"))}]});function zt(e,o,n){let s=e.namespace==="*",a=(i,l)=>{let c=Lt(i,"namespace")??e.namespace,m={...e,...dr(i,n),namespace:c,reason:re(i,"reason"),dry_run:l};return H("POST",F("/v1/heal",m))};return{verb:r(`Run skipped times
补跑已跳过的计划`),icon:"play",body:t(y,{children:[t("p",{children:r(`Runs the current version once for each time that was skipped, oldest first.
按当前版本，从早到晚为每个被跳过的时间运行一次。`)}),s&&t(ze,{name:"namespace",label:r(`Namespace
命名空间`),defaultValue:yn("*"),hint:r(`* means all namespaces.
* 表示所有命名空间。`)}),t(mr,{zone:n}),t(Oe,{name:"reason",label:r(`Reason
原因`),options:[["",r(`Any reason except calendar and restored
除日历排除和从备份恢复外的所有原因`)],...Co.map(i=>[i,_(i)])]}),t(Ye,{dryRun:async i=>Ro([await a(i,!0)])})]}),targets:[{name:o,requires:{to:"operate",namespace:s?void 0:e.namespace},perform:i=>a(i,!1).then(So)}]}}function cr({namespace:e,job:o,reason:n,scheduled_at:s,until:a},i){let l=lt(N(a??s)+1);return H("POST",F("/v1/heal",{namespace:e,job:o,reason:n,from:s,to:l,dry_run:i}))}function Wt(e){let o=e.filter(s=>s.outcome==="skipped"&&(s.healed??0)<(s.count??1)),n=o.reduce((s,a)=>s+(a.count??1)-(a.healed??0),0);return{verb:r(`Run skipped times
补跑已跳过的计划`),icon:"play",body:t(y,{children:[t("p",{children:r(`Runs the current version once for each time that was skipped, oldest first.
按当前版本，从早到晚为每个被跳过的时间运行一次。`)}),o.length>Jt?t("p",{children:r(`Up to {n} runs will be queued.
最多 {n} 次运行将加入队列。`,{n})}):t(Ye,{dryRun:async()=>Ro(await Promise.all(o.map(s=>cr(s,!0))))})]}),targets:o.map(s=>({name:`${ie(P(s))} ${Re(N(s.scheduled_at),M(P(s)))}`,requires:Ct(P(s)),perform:()=>cr(s,!1).then(So)}))}}function fr({id:e,job:o}){let{namespace:n,name:s}=Ae(e),a=`/v1/jobs/${encodeURIComponent(s)}/backfill`,i=je(a,{namespace:n},{on:["run","audit"],every:5e3}),l=i.rows?.some(m=>m.queued)||i.data?.next_page_token,c=o&&t(y,{children:[t(j,{action:ur(o)}),o.schedules.length>0&&t(j,{action:zt({namespace:n,job:s},ie(e),M(e))}),l&&t(j,{action:pr(e)})]});return t($,{title:r(`Runs for past times
为过去的时间运行`),actions:c,children:t(lr,{label:r(`Backfills
回填`),list:i,columns:[{title:r(`Due
计划时间`),width:Q,cell:m=>t(C,{at:m.time,job:e})},{title:r(`State
状态`),width:124,cell:m=>t(S,{state:m.queued?"queued":m.result??"started"})},{title:r(`Run
运行`),width:134,cell:m=>t(W,{id:m.run_id})},{title:r(`Trigger
触发方式`),width:100,show:"minor",cell:m=>_(m.trigger)},{title:r(`Details
详情`),cell:m=>t(te,{text:m.blocked??m.by,job:e})}],keyOf:m=>m.time??"",empty:r(`No runs have been requested for past times.
尚未请求为过去的时间运行。`)})})}var yr=ks(gr(),1);var oa=/[\x00-\x08\x0a-\x1f]/g,br=e=>e.replace(oa,o=>String.fromCharCode(9216+o.charCodeAt(0))),na=e=>/^ansi-(?:bright-)?(red|green|yellow|blue|magenta|cyan)$/.exec(e??"")?.[1];function Ie({text:e}){return e.includes("\x1B[")?t(y,{children:yr.default.ansiToJson(e,{use_classes:!0,remove_empty:!0}).map(({content:o,fg:n,decorations:s},a)=>t("span",{"data-colour":na(n),class:s.includes("bold")?"bold":void 0,children:br(o)},a))}):t(y,{children:br(e)})}var ra=e=>e.split(jn).map((o,n)=>n%2?t(W,{id:o},n):o),sa=/(?<=: )(rota .*?)(?=\. [A-Z]|\.?$)/s;function Ze({why:e,job:o}){return t("div",{class:"explanation",children:[Ge.value==="zh"&&e.cause&&t("p",{children:_(e.cause.kind)}),e.lines.map((n,s)=>t("p",{lang:"en",children:n.startsWith("Last output: ")?t(Ie,{text:n}):n.split(sa).map((a,i)=>i%2?t("code",{children:a},i):ra(Ft(a,o)))},s))]})}var Vt=(e,o)=>`${e}@${o??""}`;function aa({fire:e}){let o=P(e),n={from:e.scheduled_at,to:lt(N(e.until)+1),version:e.version,schedule:e.schedule,n:1e3},s=v(z(o,"/times",n));return t(I,{of:s,children:({times:a,count:i})=>t(y,{children:[t(O,{label:r(`Due times
计划时间`),columns:[{title:r(`Due times
计划时间`),cell:l=>t(C,{at:l,job:o})}],rows:a,keyOf:String,empty:r(`Nothing matches.
没有匹配项。`)}),i>a.length&&t("p",{class:"muted",children:r(`and {n} more
另有 {n} 项`,{n:i-a.length})})]})})}function ia({job:e,at:o}){let n={on:["fire","run"],job:e},s=v(z(e,"/why",{at:o}),n),i=v(z(e,"/fires",{from:o,to:lt(N(o)+1),per_page:10}),n).data?.items.find(l=>N(l.scheduled_at)===N(o));return t(y,{children:[t(ee,{rows:[[r(`Job
作业`),t(ke,{id:e})],[r(`Due
计划时间`),t(C,{at:o,job:e})],[r(`Until
至`),i?.until&&t(C,{at:i.until,job:e})],[r(`Run
运行`),i?.run_id&&t(W,{id:i.run_id})],[r(`Made up for by
补跑`),i?.healed_by&&t(W,{id:i.healed_by})]]}),t(I,{of:s,children:l=>t(Ze,{why:l,job:e})}),i?.until&&t(aa,{fire:i}),t("div",{class:"actions",children:i&&t(j,{primary:!0,action:Wt([i])})})]})}function qt(){let[e,o]=k("open").split("@");return!e||!o||!/^\d{4}-/.test(o)||!vn(o,0)?null:t(Fe,{title:r(`A due time of {job}
{job} 的一次计划`,{job:ie(e)}),wide:!0,onClose:()=>ne(A({open:null})),children:t(ia,{job:e,at:o},k("open"))})}var wr=26,la=4,ca=["25","50","200"],Gt=e=>`${e.due??""} ${e.run_id??""}`,No=(e,o,n)=>o.run_id&&o.cells?He(o.run_id,{task:n}):A({open:Vt(e,o.due)});function et({started_at:e,ended_at:o,state:n}){return e&&(o??n==="running")?(N(o)||Ne())-N(e):0}function ma(e){let o=e.flatMap(n=>n.state==="succeeded"?et(n):[]).sort((n,s)=>n-s);return o[o.length>>1]??0}function Ao(e,o){let{due:n,state:s,reason:a,cause:i,count:l}=o;return[...[Re(N(n),M(e)),_(s||"undecided"),a&&_(a),l>1&&`×${l}`],et(o)>0&&me(et(o)),i&&Mn(i,e)].filter(Boolean).join(" · ")}function vr({state:e,to:o,label:n,stop:s}){let{tone:a,icon:i}=Ce(e);return t("a",{class:`cell ${a}`,href:o,title:n,"aria-label":n,tabIndex:s?0:-1,"data-state":e,children:t(Z,{name:i})})}function da({id:e,grid:{tasks:o,columns:n}}){let s=n.toReversed(),a=V(null);ge(()=>a.current?.scrollBy(a.current.scrollWidth,0),[s.length]);let{first:i,last:l}=Ot(a,o.length,wr),c=Math.max(1,...s.map(et)),m=M(e),d=h=>h>0&&t("tr",{"aria-hidden":!0,style:{height:`${h*wr}px`}}),u=(N(s.at(-1)?.due)-N(s[0]?.due))/s.length,[f,g]=u>5*36e5?[5,10]:u>15e3?[11,16]:[11,19],b=(h,w,L)=>{let D=h.state==="skipped",q=D?go(h.state,h.reason):h.cells?.[w],se=`${L}: ${D?Ao(e,h):`${Re(N(h.due),m)} · ${_(q??"")}`}`;return t("td",{children:q&&t(vr,{state:q,to:No(e,h,L),label:se})},Gt(h))};return t("div",{class:"grid",ref:a,tabIndex:0,role:"group","aria-label":r(`History
历史`),children:t("table",{children:[t("thead",{children:[t("tr",{class:"durations",children:[t("th",{scope:"row",children:c>1?me(c):r(`Took
耗时`)}),s.map(h=>t("td",{title:Ao(e,h),children:t("span",{class:Ce(h.state).tone,style:{height:`${et(h)/c*100}%`}})},Gt(h)))]}),t("tr",{class:"dues",children:[t("th",{scope:"row",children:r(`Due
计划时间`)}),s.map((h,w)=>t("td",{children:w%la===0&&t("span",{children:Le(N(h.due),m).slice(f,g)})},w))]}),t("tr",{class:"outcomes",children:[t("th",{scope:"row",children:r(`Outcome
结果`)}),s.map((h,w)=>t("th",{scope:"col",children:t(vr,{state:go(h.state,h.reason),to:No(e,h),label:Ao(e,h),stop:w===s.length-1})},Gt(h)))]})]}),t("tbody",{children:[d(i),o.slice(i,l).map((h,w)=>t("tr",{children:[t("th",{scope:"row",title:h,children:h}),s.map(L=>b(L,i+w,h))]},h)),d(o.length-l)]})]})})}var kr={factor:1.5,by:1e3};function ua(e,o){let n=s=>{let a=et(s);return a?t("span",{class:"spaced",children:[t(ve,{from:s.started_at,to:s.ended_at}),o>0&&a>o*kr.factor&&a>o+kr.by&&t("small",{class:"warn-text",children:r(`{n}× usual
平时的 {n} 倍`,{n:Math.round(a/o*10)/10})})]}):t(de,{})};return[{title:r(`Due
计划时间`),width:Q,cell:s=>t("a",{href:No(e,s),children:t(C,{at:s.due,job:e})})},{title:r(`Outcome
结果`),width:200,cell:s=>t("span",{class:"spaced",children:[t(Rt,{state:s.state,reason:s.reason}),s.count>1&&`×${E(s.count)}`]})},{title:r(`Took
耗时`),width:170,cell:n},{title:r(`Cause
原因`),cell:s=>t(De,{of:s.state==="failed"||s.state==="cancelled"?{failure:s.cause}:s,job:e})}]}function xr({id:e}){let o=Math.min(ue("runs")||50,1e3),n={on:["run","fire","job"],job:e},s=v(z(e,"/grid",{runs:o}),n),a=v(z(e,"/why"),{...n,every:5e3}).data,i=ma(s.data?.columns??[]),l=t(y,{children:[i>0&&t("span",{class:"muted",children:r(`Usually takes {duration}
通常耗时 {duration}`,{duration:me(i)})}),t(xe,{label:r(`Due times
计划时间`),value:String(o),options:ca.map(c=>[c,c]),onChange:c=>ne(A({runs:c}))})]});return t(y,{children:[t($,{title:r(`Recent due times
最近的计划时间`),actions:l,children:t(I,{of:s,children:c=>c.columns.length===0?t(G,{children:r(`It has not been due, or run, yet.
尚未到期，也未运行过。`)}):t(da,{id:e,grid:c})})}),!!s.data?.columns.length&&t(O,{label:r(`Due times
计划时间`),columns:ua(e,i),rows:s.data.columns,keyOf:Gt,empty:""}),a&&t($,{title:r(`How it stands
当前情况`),children:t(Ze,{why:a,job:e})}),t(qt,{})]})}var dt={width:176,height:44},Ht={x:56,y:14},Ut=16,pa=2e4;function Fo(e){let o=new Map(e.map(({name:n},s)=>[n,s]));return e.map(({depends_on:n=[]})=>[...new Set(n)].flatMap(s=>o.get(s)??[]))}function Oo(e){let o=e.map(()=>0),n=e.map(i=>i.length),s=e.map(()=>[]);e.forEach((i,l)=>i.forEach(c=>s[c]?.push(l)));let a=n.flatMap((i,l)=>i===0?[l]:[]);for(let i of a)for(let l of s[i]??[])o[l]=Math.max(o[l]??0,(o[i]??0)+1),(n[l]=(n[l]??0)-1)===0&&a.push(l);return o}function fa(e){for(let n of e)n.y=n.sources.reduce((s,a)=>s+a.y,0)/(n.sources.length||1);e.sort((n,s)=>n.y-s.y);let o=[];e.forEach((n,s)=>{let a={first:s,count:1,top:n.y-n.height/2,height:n.height};for(let i;(i=o.at(-1))&&i.top+i.height>a.top;o.pop()){let l=i.count+a.count,c=(i.top*i.count+(a.top-i.height)*a.count)/l;a={first:i.first,count:l,top:c,height:i.height+a.height}}o.push(a)});for(let n of o){let s=n.top;for(let a of e.slice(n.first,n.first+n.count))a.y=s+a.height/2,s+=a.height}}function $o(e,o=[]){let n=Fo(e),s=Oo(n),a=[],i=[];s.forEach((b,h)=>i[b]=Math.max(i[b]??dt.width,o[h]??0));let l=[Ut];for(let b of i)l.push((l.at(-1)??0)+b+Ht.x);let c=(b,h,w)=>{let L={x:l[b]??0,y:0,width:i[b]??0,height:h,sources:w};return(a[b]??=[]).push(L),L},m=s.map(b=>c(b,dt.height+Ht.y,[])),d=0,p=n.flatMap((b,h)=>b.map(w=>{let[L=0,D=0]=[s[w],s[h]],q=[],se=m.slice(w,w+1);if(d+D-L<=pa)for(let X=L+1;X<D;X++,d++)q.push(...se=[c(X,Ht.y,se)]);return m[h]?.sources.push(...se),{from:w,to:h,through:q}}));a.forEach(fa);let u=a.flat(),f=u.reduce((b,h)=>Math.min(b,h.y-h.height/2),0)-Ut;for(let b of u)b.y-=f;let g=u.reduce((b,h)=>Math.max(b,h.y+h.height/2),0)+Ut;return{places:m,edges:p,width:(l.at(-1)??0)-Ht.x+Ut,height:g}}var _r=300,Tr=100,Eo=e=>e.replace(/\d+/g,"*");function Lr(e){let o=Fo(e),n=Oo(o),s=Math.ceil((n.reduce((c,m)=>Math.max(c,m),0)+1)/Tr),a=e.map(({name:c},m)=>`${n[m]??0} ${Eo(c)}`),i=new Set(a).size<=Tr?a:n.map(c=>String(Math.floor(c/s))),l=new Map;return i.forEach((c,m)=>{let d=l.get(c)??{members:[],stems:new Set,before:new Set};l.set(c,d),d.members.push(m),d.stems.add(Eo(e[m]?.name??""));for(let p of o[m]??[])i[p]!==c&&d.before.add(i[p]??"")}),[...l].map(([c,{members:m,stems:d,before:p}])=>{let u=e[m[0]??0]?.name??"",f=m.length===1?u:d.size===1?Eo(u):`${u}, …`;return{name:c,label:f,members:m,depends_on:[...p]}})}var jo=["failed","running","cancelled","upstream_failed","pending","waiting","succeeded","skipped"];function ha(e){let o=jo.find(n=>e.some(s=>s.state===n));return o?{state:o,detail:`${E(e.filter(n=>n.state===o).length)} / ${E(e.length)}`}:{detail:r(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}}var ga=48;function ba(e){let o=document.createElement("canvas").getContext("2d");if(!o)return[];let{fontSize:n,fontFamily:s}=getComputedStyle(document.body);return o.font=`600 ${n} ${s}`,e.map(a=>Math.ceil(o.measureText(a).width)+ga)}function ya(e,o,n){let{x:s,y:a}={x:e.x+e.width,y:e.y},i=`M${s} ${a}`;for(let l of[...o,n]){let c=(s+l.x)/2;i+=`C${c} ${a} ${c} ${l.y} ${l.x} ${l.y}`,[s,a]=[l.x+l.width,l.y],i+=l===n?"m-6 -4l6 4l-6 4":`H${s}`}return i}var tt=400,Do=600;function wa({layout:e,boxAt:o}){let n=V(null),s=Jn(n),[a,i]=R(0),[l,c]=R(0);ge(()=>{let g=n.current;g?.scrollTo(0,(e.places[0]?.y??0)-g.clientHeight/2)},[e]);let m={x:a-tt,y:l-tt,width:s.width+3*tt,height:s.height+3*tt},d=(g,b)=>b.x+b.width>=m.x&&g.x<=m.x+m.width&&Math.max(g.y,b.y)>=m.y&&Math.min(g.y,b.y)<=m.y+m.height,[p,u]=[[],[]];for(let{from:g,to:b,through:h}of e.edges){let[w,L]=[e.places[g],e.places[b]];if(!w||!L||!d(w,L))continue;let D=d(w,w)&&d(L,L)?p:u;D.length<Do&&(D===p||D.length<Do/10||e.edges.length<Do)&&D.push(ya(w,h,L))}let f=({currentTarget:g})=>{i(g.scrollLeft-g.scrollLeft%tt),c(g.scrollTop-g.scrollTop%tt)};return t("div",{class:"graph",ref:n,tabIndex:0,role:"group","aria-label":r(`Graph
依赖图`),onScroll:f,children:t("div",{style:{width:`${e.width}px`,height:`${e.height}px`},children:[t("svg",{"aria-hidden":!0,width:m.width,height:m.height,viewBox:`${m.x} ${m.y} ${m.width} ${m.height}`,style:{left:`${m.x}px`,top:`${m.y}px`},children:t("path",{d:[...p,...u].join("")})}),e.places.map((g,b)=>{if(!d(g,g))return null;let{name:h,state:w,detail:L,note:D,to:q,group:se}=o(b),{tone:X,icon:Te}=Ce(w??""),nt={left:`${g.x}px`,top:`${g.y-dt.height/2}px`,width:`${g.width}px`,height:`${dt.height}px`};return t("a",{href:q,class:`vertex ${X} ${se?"group":""}`,style:nt,title:D?`${h}: ${D}`:h,"data-state":w,children:[t(Z,{name:Te}),t("strong",{children:h}),t("small",{children:[w&&_(w),L].filter(Boolean).join(" · ")})]},b)})]})})}function Cr({tasks:e,linkOf:o}){return t(O,{label:r(`Tasks
任务`),tall:!0,columns:[{title:r(`Task
任务`),cell:n=>t("a",{href:o(n),children:n.name})},{title:r(`State
状态`),width:160,cell:({state:n})=>n&&t(S,{state:n})},{title:r(`Depends on
依赖`),cell:({depends_on:n=[]})=>n.slice(0,20).join(", ")+(n.length>20?", …":"")}],rows:e,keyOf:({name:n})=>n,empty:""})}function Qt({tasks:e,shape:o,linkOf:n}){let s=e.length>_r,a=k("graph")==="table"?"table":s&&k("graph")!=="all"?"groups":"all",{groups:i,layout:l}=Be(()=>{let u=a==="groups"?Lr(e):void 0;return a==="table"?{groups:u,layout:$o([])}:{groups:u,layout:$o(u??e,ba(u?.map(({label:f})=>f)??e.map(({name:f})=>f)))}},[o,a]),c=u=>u.members.flatMap(f=>e[f]??[]),m=u=>{let f=i?.[u];if(f&&f.members.length>1)return{name:f.label,...ha(c(f)),to:A({group:f.name}),group:!0};let g=e[f?.members[0]??u]??{name:""};return{...g,to:n(g),group:!1}},d=i?.find(({name:u})=>u===k("group")),p=[...s?[["groups",r(`Groups
分组`)]]:[],["all",r(`All tasks
全部任务`)],["table",r(`Table
表格`)]];return t("div",{class:"graph-frame",children:[t("div",{class:"card-foot",children:[t("span",{class:"muted",children:r(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}),t(xe,{label:r(`Graph
依赖图`),value:a,options:p,onChange:u=>ne(A({graph:u,group:null}))})]}),a==="table"?t(Cr,{tasks:e,linkOf:n}):t(wa,{layout:l,boxAt:m}),d&&t(Cr,{tasks:c(d).sort((u,f)=>jo.indexOf(u.state??"")-jo.indexOf(f.state??"")),linkOf:n},d.name)]})}function va({items:e,state:o,running:n,wait_driver:s}){let a=e?e.find(i=>i.wait)?.wait?.kind:o==="running"?s:void 0;if(!(n>0))return a==="job"||a==="run"||a==="wait"?"other_job":a}function Mo(e){let{name:o,depends_on:n,state:s,reason:a,shards:i,done:l,started_at:c,ended_at:m}=e,d=va(e);if(d)return{name:o,depends_on:n,state:"waiting",detail:_(d),note:e.items?.find(u=>u.wait)?.waiting};if(s==="skipped")return{name:o,depends_on:n,state:s,detail:a,note:a};let p=c&&m?me(N(m)-N(c)):void 0;return{name:o,depends_on:n,state:s,detail:i>1?`${E(l)} / ${E(i)}`:p}}function Rr({id:e,job:o}){let{namespace:n,name:s}=Ae(e),a=F("/v1/runs",{namespace:n,job:s,state:"running,succeeded,failed,cancelled",per_page:20}),i=v(o?a:null,{on:["run"],job:e}).data?.items??[],l=k("run")||i[0]?.id,c=v(l?le(l,"",{brief:!0}):null,b=>({on:["run"],run:l,every:b?.state==="running"?700:void 0})),m=c.data,d=m?.tasks?.map(Mo),p=new Map(d?.map(b=>[b.name,b])),u=k("run")&&m?m.version:o?.version,f=u===m?.version?d:o?.spec?.tasks?.map(({name:b="",depends_on:h,driver:w})=>({...p.get(b)??{name:b,detail:w},depends_on:h}));if(!f)return t(G,{children:r(`The job was deleted. A rollback brings it back.
作业已删除，可通过回滚恢复。`)});let g=i.length>0&&t(y,{children:[m&&m.version!==o?.version&&t("span",{class:"muted",children:r(`States are from a run of version {version}
状态来自版本 {version} 的运行`,{version:String(m.version)})}),t(W,{id:m?.id}),t("select",{"aria-label":r(`Run
运行`),value:k("run"),onChange:b=>ne(A({run:b.currentTarget.value})),children:[t("option",{value:"",children:r(`Latest run
最近一次运行`)}),i.map(b=>t("option",{value:b.id,children:[Re(N(b.scheduled_at??b.created_at),M(e))," · ",_(b.state)]},b.id))]})]});return t($,{title:r(`Tasks
任务`),actions:g,children:[t(U,{of:c}),t(Qt,{tasks:f,shape:`${u??0} ${f.length}`,linkOf:b=>m&&p.has(b.name)?He(m.id,{task:b.name}):he(e,"source")})]})}function ka({id:e,block:o}){let n={expr:o.cron,tz:o.timezone},[s,a]=e.split("/"),i=F("/v1/cron",{...n,namespace:s,job:a,n:1,lang:Ge.value}),l=v(o.cron?i:null).data?.words,c=p=>p&&t(C,{at:p,job:e}),m=o.blackout?.map(({cron:p,duration:u,from:f,to:g},b)=>t("div",{children:p?r(`{cron} for {duration}
{cron}，持续{duration}`,{cron:p,duration:Se(u)}):[c(f)," – ",c(g)]},b)),d=o.cron&&t(y,{children:[l," ",t("a",{class:"mono",href:F("/ui/cron",n),children:o.cron})]});return t(ee,{rows:[[r(`Cron
Cron`),d],[r(`Every
间隔`),Se(o.every)],[r(`First time
首次时间`),o.from],[r(`Only on
仅限日期`),o.only_on&&[o.only_on,o.otherwise&&`otherwise = ${o.otherwise}`].filter(Boolean).join(", ")],[r(`Single times
单次时间`),o.at?.length],[r(`Time zone
时区`),o.timezone??"UTC"],[r(`Jitter
随机延迟`),Se(o.jitter)],[r(`Overlap
重叠策略`),o.overlap&&_(o.overlap)],[r(`Start deadline
启动期限`),Se(o.start_deadline)],[r(`From
从`),c(o.not_before)],[r(`Until
至`),c(o.not_after)],[r(`Blackouts
禁止时段`),m]]})}function xa({id:e,shift:o}){let{kind:n,from:s,to:a,affected:i,times:l,timezone:c}=o,m={from:s,to:a,zone:mo(c),date:ct(Le(Date.parse(o.at),c).slice(0,10),{month:"long",day:"numeric"})},d=n==="gap"?l.length>0?r(`A time of the job falls into the gap. It runs at the first moment after it:
作业的计划时间落在被跳过的时段内，将在其后立即运行：`):r(`A time of the job falls into the gap, and does not run.
作业的计划时间落在被跳过的时段内，不会运行。`):r(`A time of the job is on the clock twice. It runs at:
作业的计划时间会出现两次，实际运行于：`);return t("li",{"data-shift":n,children:[t(S,{state:i?"late":"none",children:_(n)}),t("div",{children:[n==="gap"?r(`On {date} the clocks of {zone} go forward from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨快到 {to}。`,m):r(`On {date} the clocks of {zone} go back from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨回到 {to}。`,m)," ",i?d:r(`No time of the job is affected.
不影响此作业。`)," ",t("span",{class:"spaced",children:l.map(p=>t(C,{at:p,job:e},p))})]})]})}function Pr(e){let o=a=>e.reduce((i,l)=>i+(l[a]??0),0),[n,s]=[o("excluded"),o("blackout")-o("excluded")];return[r(`due {n} time|due {n} times
计划 {n} 次`,{n:o("count")}),s>0?r(`{n} in a blackout
{n} 次在禁止时段内`,{n:s}):"",n>0?r(`{n} excluded by the calendar
{n} 次被日历排除`,{n}):""].filter(Boolean)}var Ar=e=>[ct(e.date,{dateStyle:"full"}),...Pr([e])].join(" · "),Sr={ArrowLeft:-1,ArrowRight:1,ArrowUp:-7,ArrowDown:7};function Ta({calendar:{days:e,changes:o},chosen:n,today:s}){let a=Math.max(...e.map(d=>d.count)),i=Array.from({length:12},(d,p)=>e.filter(({date:u})=>Number(u.slice(5,7))===p+1)),l=Array.from({length:7},(d,p)=>ct(`2024-01-0${p+1}`,{weekday:"narrow"})),c=d=>{let p=n&&d.key in Sr?e[e.indexOf(n)+(Sr[d.key]??0)]:void 0;p&&(d.preventDefault(),_e({day:p.date}),d.currentTarget.querySelector(`[value="${p.date}"]`)?.focus())},m=(d,p)=>{let u=o.find(({date:b})=>b===d.date),f=[d.count-d.blackout>a/2?"due most":d.count>d.blackout&&"due",d.blackout>0&&"hatched",u&&"shift"],g=Ar(d)+(u?` · ${_(u.kind)}`:"");return t("button",{value:d.date,class:f.filter(Boolean).join(" "),style:p===0?{gridColumnStart:new Date(d.date).getUTCDay()||7}:void 0,title:g,"aria-label":g,"aria-pressed":d===n,"aria-current":d.date===s?"date":void 0,tabIndex:d===n?0:-1,onClick:()=>_e({day:d.date}),children:p+1},d.date)};return t("div",{class:"year",onKeyDown:c,children:i.map((d,p)=>t("div",{class:"month",children:[t("h3",{children:d[0]&&ct(d[0].date,{month:"long"})}),l.map((u,f)=>t("small",{"aria-hidden":!0,children:u},f)),d.map(m)]},p))})}function _a({id:e,day:o}){let n=o.times??[];return t("div",{class:"day","aria-live":"polite",children:[t("strong",{children:Ar(o)}),t("span",{class:"spaced",children:[n.map(({time:s,blackout:a,excluded:i})=>t("span",{class:a?"tag hatched":"tag",children:[t(C,{at:s,job:e})," ",a&&_(i?"calendar":"blackout")]},s)),o.count>n.length&&r(`and {n} more
另有 {n} 项`,{n:o.count-n.length})]})]})}function La({id:e}){let o=Le(xt.value,M(e)).slice(0,10),n=ue("year")||Number(o.slice(0,4)),s=kn.value==="job"?null:M(),a=v(z(e,"/calendar",{year:n,tz:s}),{on:["job"],job:e,every:36e5}),i=(d,p)=>t("a",{class:"button icon-button",href:A({year:n+d,day:null}),"aria-label":p,title:p,children:t(Z,{name:d<0?"left":"right"})}),l=a.data?.days??[],c=l.find(({date:d})=>d===k("day"))??l.find(({date:d})=>d===o)??l[0],m=t(y,{children:[t("span",{class:"muted",children:[Pr(l).join(" · ")," · ",r(`days of {zone}
按 {zone} 日期`,{zone:mo(a.data?.timezone??"")})]}),i(-1,r(`Year before
上一年`)),i(1,r(`Year after
下一年`))]});return t($,{title:n,actions:m,children:t(I,{of:a,children:d=>t(y,{children:[c&&t(_a,{id:e,day:c}),t(Ta,{calendar:d,chosen:c,today:o}),t("ul",{class:"legend card-foot","aria-label":r(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch day-due"})," ",_("due")]}),t("li",{children:[t("span",{class:"swatch hatched"})," ",l.some(p=>p.excluded)?r(`excluded by the calendar, or in a blackout
被日历排除，或在禁止时段内`):_("blackout")]}),t("li",{children:[t("span",{class:"swatch shift"})," ",r(`the clocks change
时钟调整`)]}),t("li",{children:r(`Past days are by the present version. The ledger has what happened.
过去的日期按当前版本推算，实际结果请见台账。`)})]}),t("ul",{class:"list shifts",children:d.changes.map(p=>t(xa,{id:e,shift:p},`${p.at} ${p.timezone}`))}),d.notes?.map(p=>t(x,{tone:"info",children:p},p))]})})})}function Nr({id:e,job:o}){let n=o?.spec?.schedules??[];return o?n.length===0?t(G,{children:r(`It has no schedule: it runs by hand, by a trigger, or after another job.
没有计划：由手动、触发器或上游作业启动。`)}):t(y,{children:[n.map((s,a)=>t("div",{class:"card padded",children:t(ka,{id:e,block:s})},a)),t(La,{id:e})]}):t(G,{children:r(`The job was deleted. A rollback brings it back.
作业已删除，可通过回滚恢复。`)})}function Fr({id:e}){let o=k("form")==="json"?"json":"hcl",n=v(z(e,"/source",{version:ue("version")||null,form:o}),{on:["job"],job:e}),s=n.data,a=[["hcl",r(`As applied
应用时的原文`)],["json",r(`What runs
实际生效`)]];return t($,{title:s?[r(`Version {version}
版本 {version}`,{version:String(s.version)}),s.file].filter(Boolean).join(" · "):r(`Source
源码`),actions:t(xe,{label:r(`Source
源码`),value:o,options:a,onChange:i=>ne(A({form:i}))}),class:"source",children:t(I,{of:n,children:({text:i,verified:l})=>t(y,{children:[!l&&t(x,{tone:"info",children:r(`This block uses variables, so it cannot be checked against what runs.
此配置块使用了变量，无法与实际生效的内容核对。`)}),t(jt,{label:r(`Source
源码`),text:i})]})})})}function Or(e){let o=[],[n,s]=[0,0],a=-1;for(let i of e.split(`
`)){let l=/^@@ -(\d+)(?:,\d+)? \+(\d+)/.exec(i),c=i.slice(1).replace(/\r$/,"");if(l)a>=0&&o.push({changed:!1}),[n,s,a]=[Number(l[1]),Number(l[2]),o.length];else{if(a<0)continue;i.startsWith("-")?o.push({left:{line:n++,text:c},changed:!0}):i.startsWith("+")?(o[a++]??={changed:!0}).right={line:s++,text:c}:i.startsWith(" ")&&(a=o.push({left:{line:n++,text:c},right:{line:s++,text:c},changed:!1}))}}return o}var Io=2e3;function $r({side:e,change:o}){return t(y,{children:[t("td",{class:"number",children:e?.line}),t("td",{class:e?o:"absent",children:e?.text})]})}function Ca({diff:e}){let o=Or(e.unified);if(o.length+e.changes.length===0)return t(G,{children:r(`These versions are equal.
两个版本相同。`)});let n=({version:s})=>t(y,{children:[t("td",{class:"number"}),t("th",{scope:"col",children:r(`Version {version}
版本 {version}`,{version:String(s)})})]});return t(y,{children:[t("table",{class:"diff","aria-label":r(`Source
源码`),children:[t("thead",{children:t("tr",{children:[n(e.from),n(e.to)]})}),t("tbody",{children:o.slice(0,Io).map(({left:s,right:a,changed:i},l)=>t("tr",{children:[t($r,{side:s,change:i?"removed":""}),t($r,{side:a,change:i?"added":""})]},l))})]}),o.length>Io&&t(G,{children:r(`and {n} more
另有 {n} 项`,{n:o.length-Io})}),!e.verified&&t(x,{tone:"info",children:r(`A block uses variables, so it cannot be checked against what runs. The attributes below are what runs.
配置块使用了变量，无法与实际生效的内容核对。下列属性为实际生效的内容。`)}),t(_t,{changes:e.changes})]})}function Ra({id:e,version:o,current:n}){let s=z(e,"/diff",{from:n,to:o}),a=v(s);return a.data&&a.of===s?t(j,{action:En(e,o,a.data.changes)}):null}function Sa({id:e,versions:o,deleted:n}){let[s=0]=o,a=ue("to")||s,i=ue("from")||(o.find(d=>d<a)??a),l=v(z(e,"/diff",{from:i,to:a})),c=(d,p,u)=>t("select",{name:d,"aria-label":p,value:u,onChange:f=>ne(A({from:i,to:a,[d]:f.currentTarget.value})),children:o.map(f=>t("option",{value:f,children:r(`Version {version}
版本 {version}`,{version:String(f)})},f))}),m=t(y,{children:[c("from",r(`From
从`),i),"→",c("to",r(`To
到`),a),[...new Set([i,a])].filter(d=>n||d!==s).map(d=>t(Ra,{id:e,version:d,current:s},d))]});return t($,{title:r(`Changes
变更`),actions:m,children:o.length===1?t(G,{children:r(`There is one version so far.
目前只有一个版本。`)}):t(I,{of:l,children:d=>t(Ca,{diff:d})})})}function Pa({summary:e,rollback_of:o}){return[o&&r(`rollback to version {version}
回滚到版本 {version}`,{version:String(o)}),e].filter(Boolean).join(": ")}var Aa=e=>[{title:r(`Version
版本`),width:160,cell:({version:o,deleted_at:n,deleted_by:s})=>t("span",{class:"spaced",children:[t("a",{href:A({to:o,from:null}),children:r(`Version {version}
版本 {version}`,{version:String(o)})}),n&&t("span",{title:s,children:t(S,{state:"deleted"})})]})},{title:r(`Applied
应用时间`),width:Q,cell:o=>t(C,{at:o.created_at,job:e})},{title:r(`By
操作者`),cell:({by:o})=>o&&t(xo,{of:o})},{title:r(`What changed
变更内容`),cell:o=>t(te,{text:Pa(o),job:e})},{title:r(`File
文件`),show:"minor",width:170,cell:({version:o,file:n})=>t("a",{href:he(e,"source",{version:o}),title:n,children:n??r(`Source
源码`)})}];function Er({id:e,job:o}){let n=v(z(e,"/versions"),{on:["job"],job:e});return t(I,{of:n,children:({items:s})=>t(y,{children:[t(O,{label:r(`Versions
版本`),columns:Aa(e),rows:s,keyOf:({version:a})=>String(a),isCurrent:({version:a})=>a===(ue("to")||s[0]?.version),empty:""}),t(Sa,{id:e,versions:s.map(({version:a})=>a),deleted:!o})]})})}Y(["Backfills","回填"],["Graph","依赖图"],["History","历史"],["Schedule","计划"],["Source","源码"],["Versions","版本"]);var Dr=[{name:"history",title:"History",View:xr},{name:"graph",title:"Graph",View:Rr},{name:"schedule",title:"Schedule",View:Nr},{name:"backfills",title:"Backfills",View:fr},{name:"versions",title:"Versions",View:Er},{name:"source",title:"Source",View:Fr}];function Na({id:e,job:o}){let n=i=>i&&t("span",{class:"spaced",children:i.map(l=>t(Nt,{id:`${o.namespace}/${l}`},l))}),s=!o.paused&&!o.shadow&&o.next&&t(y,{children:[t(C,{at:o.next,job:e})," · ",t(Qe,{at:o.next,job:e})]}),a=o.paused&&t(y,{children:[t(C,{at:o.paused_at,job:e})," ",o.paused_by]});return t(ee,{rows:[[r(`Schedule
计划`),(o.schedules.length>0||!(o.after??o.triggers))&&t(Bn,{job:o})],[r(`Triggers
触发器`),o.triggers?.map(In).join(" · ")],[r(`Next
下次触发`),s],[r(`Delayed run
延迟运行`),o.next_delayed&&t("a",{href:He(o.next_delayed.id),children:t(C,{at:o.next_delayed.not_before,job:e})})],[r(`Paused
暂停于`),a],[r(`Shadow mode
影子模式`),o.shadow&&r(`Its times are recorded, and nothing starts.
只记录计划时间，不启动运行。`)],[r(`Last success
上次成功`),t(C,{at:o.stats?.last_success_at,job:e})],[r(`Version
版本`),o.version],[Oa(o.after_when),n(o.after)],[r(`Followed by
下游作业`),n(o.followed_by)],[r(`Labels
标签`),o.labels&&t(Ue,{of:o.labels,to:i=>F("/ui/jobs",{label:i})})]]})}function Fa({id:e,tab:o}){let n=v(z(e),{on:["job","run","fire"],job:e}),s=v(n.error?.status===404?z(e,"/versions"):null).data,a=Dr.find(({name:u})=>u===o);if(!a)return t(xn,{});let i=n.data,l=i?[i]:[],{namespace:c,name:m}=Ae(e),d=i&&t(y,{children:[t(j,{primary:!0,action:$n(l),shortcut:"r"}),t(j,{action:i.paused?Pn(l):Sn(l)}),t(j,{action:An(l)}),t("a",{class:"button",href:F("/ui/apply",{job:e}),children:[t(Z,{name:"edit"}),r(`Edit
编辑`)]}),t(j,{action:Nn(l)})]}),p=i?t(Vn,{job:i}):s&&t(S,{state:"deleted"});return t(B,{title:`${ie(e)} · ${r(a.title)}`,heading:t(At,{id:e}),aside:p,actions:d,zone:M(e),children:[!s&&t(U,{of:n}),s&&t(x,{tone:"warn",children:[r(`This job has been deleted. Only its history is kept.
此作业已删除，仅保留其历史记录。`)," ",t("a",{href:he(e,"versions"),children:r(`Restore a version
恢复某个版本`)})]}),i?.description&&t("p",{class:"description",children:i.description}),i&&t(Na,{id:e,job:i}),i??s?t(y,{children:[t("nav",{class:"tabs","aria-label":r(`Views of the job
作业视图`),children:[Dr.map(u=>t("a",{href:he(e,u.name),"aria-current":u===a?"page":void 0,children:r(u.title)},u.name)),t("a",{class:"away",href:F("/ui/timeline",{ns:c,job:m}),children:r(`Timeline
时间线`)}),t("a",{href:an(e),children:r(`Ledger
台账`)})]}),t(a.View,{id:e,job:i})]}):!n.error&&t(be,{})]})}function Oa(e){return e==="any"?r(`Runs after any of
上游作业（任一）`):e==="same_day"?r(`Runs for each day after
上游作业（同一天）`):r(`Runs after
上游作业`)}function $a(e){let o=typeof e=="string"&&/^(\s*[=+\-@＝＋－＠]|[\t\r\n])/.test(e)?`'${e}`:String(e??"");return/[",;\t\r\n]/.test(o)?`"${o.replaceAll('"','""')}"`:o}function jr(e){return`\uFEFF${e.map(o=>`${o.map($a).join()}\r
`).join("")}`}var Ea=1e5,Mr=["scheduled_at","until","count","namespace","job","version","outcome","reason","result","started_at","ended_at","run_id"],Da=e=>[...Mr.map(o=>({count:1,...e})[o]),(e.failure??e.cause)?.text];async function ja(e){let o=[],n;do{let a=await mn(F("/v1/fires",{...e,per_page:1e4,page_token:n}));o.push(...a.items.map(Da)),n=a.next_page_token}while(n&&o.length<Ea);let s=document.createElement("a");s.href=URL.createObjectURL(new Blob([jr([[...Mr,"cause"],...o])],{type:"text/csv"})),s.download=n?`ledger-newest-${o.length}.csv`:"ledger.csv",s.click(),URL.revokeObjectURL(s.href),n&&uo(r(`The file has the newest {n} rows. Choose a shorter period for the others.
文件包含最新的 {n} 行。其余请缩短时间范围后导出。`,{n:o.length}))}function Ir({filter:e}){let[o,n]=R(!1);return t("button",{onClick:()=>{o||(n(!0),ja(e).catch(a=>uo(K(a).message)).finally(()=>n(!1)))},"aria-disabled":o,children:[t(Z,{name:"download"}),o?r(`Loading…
加载中…`):"CSV"]})}var Kt=e=>Vt(P(e),e.scheduled_at);function Ma({outcome:e,result:o,scheduled_at:n,started_at:s}){return!e&&N(n)>Ne()?"committed":o??(e==="ran"&&s?"running":e)}function Ia({fire:e}){return t("span",{class:"spaced",children:[t(Rt,{state:Ma(e),reason:e.reason}),e.count!==void 0&&e.count>1&&t("a",{href:A({open:Kt(e)}),children:["×",E(e.count)]}),!!e.healed&&t(S,{state:"healed"})]})}var Ba=()=>[{title:r(`Due
计划时间`),width:Q,cell:e=>t("a",{href:A({open:Kt(e)}),children:t(C,{at:e.scheduled_at,job:P(e)})})},{title:r(`Job
作业`),share:20,cell:e=>t(ke,{id:P(e)})},{title:r(`Outcome
结果`),width:190,cell:e=>t(Ia,{fire:e})},{title:r(`Cause
原因`),cell:e=>t(De,{of:e,job:P(e)})},{title:r(`Took
耗时`),width:90,show:"wide",cell:e=>t(ve,{from:e.started_at,to:e.ended_at})},{title:r(`Run
运行`),width:134,show:"minor",cell:e=>t(W,{id:e.run_id??e.healed_by})}],Ja=["succeeded","failed","skipped","cancelled","ran","undecided"],za=[...Co,"lost"];function Wa(){let{job:e,q:o,label:n}=$e();return[k("ns").trim(),e,o&&`*${o}*`,...n].filter(Boolean).join(" ")||r(`All jobs
所有作业`)}function Va(){let e={...$e(),...Object.fromEntries(["outcome","reason","from","to"].map(a=>[a,k(a)]))},o=je("/v1/fires",e,{on:["fire"]}),n=Ve(o,Kt),s=t(y,{children:[t(Je,{selection:n,actions:[Wt(n.rows)]}),n.rows.length===0&&t(j,{action:zt($e(),Wa(),M())}),t(Ir,{filter:e})]});return t(B,{title:r(`Ledger
台账`),fill:!0,actions:s,children:[t(ye,{children:[t(St,{}),t(we,{name:"outcome",label:r(`Outcome
结果`),all:r(`Any outcome
所有结果`),words:Ja}),t(we,{name:"reason",label:r(`Reason
原因`),all:r(`Any reason
所有原因`),words:za}),t(Pt,{})]}),t(U,{of:o}),t(O,{main:!0,label:r(`Ledger
台账`),columns:Ba(),rows:o.rows,outdated:o.outdated,keyOf:Kt,onRange:o.onRange,selection:n,empty:!o.error&&r(`No due time matches the filter.
没有符合条件的记录。`)}),t(Xe,{list:o}),t(qt,{})]})}var Bo=["draining","maintenance","standby"],Br=(e,o)=>e.map(({name:n})=>({name:n,requires:{to:"administer"},perform:s=>H("PUT",it(n,"/status"),o(s))})),ut=(e,o=1/0)=>({verb:r(`Drain
排空`),icon:"pause",dangerous:!0,body:t(y,{children:[t("p",{children:r(`No new work is placed there, and what has not started goes elsewhere.
节点不再接收新任务，尚未启动的任务将转移到其他节点。`)}),e.filter(n=>n.status==="ready"&&!n.no_jobs).length>=o&&t(x,{tone:"warn",children:r(`No node would be left that takes work: nothing could start.
将没有节点可接收任务，任何作业都无法启动。`)}),t(ze,{name:"deadline",label:r(`Deadline
截止期限`),placeholder:"30m",hint:r(`What still runs then is ended, and started elsewhere. Without one it runs to its end.
届时仍在运行的任务将被终止并在其他节点启动。留空则等待其结束。`)}),t(Cn,{name:"force",label:r(`Stop running tasks immediately
立即终止运行中的任务`)}),t(Oe,{name:"status",label:r(`Show it as
显示状态`),options:Bo.map(n=>[n,_(n)])})]}),targets:Br(e.filter(n=>n.status!=="left"),n=>({status:Bo.find(s=>s===re(n,"status")),deadline:Lt(n,"deadline"),force:n.has("force")}))}),pt=e=>({verb:r(`Use again
重新启用`),icon:"play",body:t("p",{children:r(`Work is placed there again.
节点将重新接收任务。`)}),targets:Br(e.filter(o=>[...Bo,"faulty"].includes(o.set_status)),()=>({status:"ready"}))});function Jo({run:e}){return e.delayed_until?t(S,{state:"delayed"}):t(S,{state:e.state==="pending"&&N(e.scheduled_at)>Ne()?"committed":e.state})}var zo=()=>[{title:r(`Run
运行`),width:134,cell:e=>t(W,{id:e.id})},{title:r(`Job
作业`),share:20,cell:e=>t(ke,{id:P(e)})},{title:r(`State
状态`),width:124,cell:e=>t(Jo,{run:e})},{title:r(`Due
计划时间`),width:Q,cell:e=>t(C,{at:e.for??e.scheduled_at??(e.trigger==="delayed"?e.not_before:e.created_at),job:P(e)})},{title:r(`Took
耗时`),width:90,show:"minor",cell:e=>t(ve,{from:e.started_at,to:e.ended_at})},{title:r(`Trigger
触发方式`),width:100,show:"wide",cell:e=>_(e.trigger)},{title:r(`Nodes
节点`),width:140,show:"wide",cell:e=>t(Ee,{names:e.nodes})},{title:r(`Cause
原因`),show:"minor",cell:e=>t(De,{of:e,job:P(e)})}];function qa(){let e={...$e(),...Object.fromEntries(["state","trigger","node","from","to"].map(s=>[s,k(s)]))},o=je("/v1/runs",e,{on:["run"]}),n=Ve(o,s=>s.id);return t(B,{title:r(`Runs
运行`),fill:!0,actions:t(Je,{selection:n,actions:[$t(n.rows),Et(n.rows)]}),children:[t(ye,{children:[t(St,{}),t(Dn,{name:"node",label:r(`Node
节点`)}),t(we,{name:"state",label:r(`State
状态`),all:r(`Any state
所有状态`),words:["pending","running","succeeded","failed","cancelled"]}),t(we,{name:"trigger",label:r(`Trigger
触发方式`),all:r(`Any trigger
所有触发方式`),words:["schedule","manual","after","notify","boot","path","call","job","delayed","heal","backfill"]}),t(Pt,{})]}),t(U,{of:o}),t(O,{main:!0,label:r(`Runs
运行`),columns:zo(),rows:o.rows,outdated:o.outdated,keyOf:s=>s.id,onRange:o.onRange,selection:n,empty:!o.error&&r(`No run matches the filter.
没有符合条件的运行。`)}),t(Xe,{list:o})]})}var Ga=e=>[2,10,50].filter(o=>e>=o).length;function Jr(){let e=v("/v1/nodes/rtt",{on:["node"],every:1e4});return t($,{title:r(`Round trips, in milliseconds
往返时延（毫秒）`),children:t(I,{of:e,children:({nodes:o,rtt_ms:n,regions:s})=>t("div",{class:"round-trips",tabIndex:0,role:"group","aria-label":r(`Round trips, in milliseconds
往返时延（毫秒）`),children:[t("table",{children:[t("thead",{children:t("tr",{children:[t("td",{}),o.map(a=>t("th",{scope:"col",children:a},a))]})}),t("tbody",{children:o.map((a,i)=>t("tr",{children:[t("th",{scope:"row",children:a}),n[i]?.map((l,c)=>t("td",{class:"ticking","data-shade":l===null||i===c?void 0:Ga(l),children:i===c?"":l?.toFixed(l<10?1:0)??"?"},c))]},a))})]}),t("p",{class:"spaced",children:s.map(({regions:a,rtt_ms:i})=>t("span",{class:"tag ticking",children:[a.join(" ↔ ")," ",i.toFixed(1)]},a.join()))})]})})})}var zr=["region","label","version"],Vr=e=>({region:r(`Region
区域`),label:r(`Label
标签`),version:r(`Version
版本`)})[e];function Ha({by:e,name:o}){return o?e==="version"?t("span",{title:o,children:o}):t("a",{class:"name",href:bo({region:null,label:null,[e]:o}),title:o,children:o}):t(de,{})}function Wr({by:e,name:o,states:n,n:s}){if(s===0)return t(y,{children:"0"});let a=t(S,{state:n.at(-1)??"",children:E(s)});return e==="version"||!o?a:t("a",{href:bo({q:null,region:null,label:null,[e]:o,state:n.join()}),children:a})}var Ua=e=>[{title:Vr(e),cell:({name:o})=>t(Ha,{by:e,name:o})},{title:r(`Ready
就绪`),width:130,cell:({ready:o,nodes:n})=>`${E(o)} / ${E(n)}`},{title:r(`Unreachable
失联`),width:120,cell:({name:o,unreachable:n})=>t(Wr,{by:e,name:o,states:["suspect","down"],n})},{title:r(`Faulty
故障`),width:100,show:"minor",cell:({name:o,faulty:n})=>t(Wr,{by:e,name:o,states:["faulty"],n})},{title:r(`Out of use
已停用`),width:110,show:"minor",cell:o=>E(o.out_of_use)},{title:r(`Running
运行中`),width:90,show:"minor",cell:({running:o})=>E(o)},{title:r(`Load
负载`),width:240,cell:({load:o,capacity:n})=>t(pe,{used:o,limit:n})}];function qr({summary:e}){let o=zr.find(i=>i===k("by"))??"region",n=r(`Workers: {ready} of {n} ready
工作节点：共 {n} 个，{ready} 个就绪`,{ready:e.workers.ready,n:e.workers.nodes}),s=zr.map(i=>[i,Vr(i)]),a=e[`${o}s`];return t($,{title:n,class:"worker-totals",actions:t(xe,{label:r(`Group by
分组方式`),value:o,options:s,onChange:i=>_e({by:i})}),children:[t(O,{label:n,columns:Ua(o),rows:a,keyOf:({name:i})=>i,empty:r(`None so far.
暂无。`)}),e.truncated&&a.length>=100&&t(x,{tone:"info",children:r(`Only the 100 largest groups are shown.
仅显示最大的 100 个分组。`)})]})}Y(["leader","主节点"],["worker","工作节点"]);var Yt={on:["node","leader"],every:1e3},Zt=(e={})=>v(F("/v1/nodes/summary",e),{on:["node"],every:3e3}),eo=e=>e&&e.servers.ready_for_jobs+e.workers.ready_for_jobs,Xt=e=>e.worker?r(`worker
工作节点`):e.leader?r(`leader
主节点`):e.voter?r(`voter
投票者`):r(`no vote
无投票权`),Wo=({region:e,zone:o})=>[e,o].filter(Boolean).join(" / ");function Vo({node:e}){if(!e.lease_until)return t(de,{});let o=N(e.lease_until)-Ne();return o>0?t("span",{class:"ticking",children:me(o)}):t(S,{state:"down",children:r(`expired
已过期`)})}function qo({node:e}){let o=wn(e.clock_offset??"");return Number.isNaN(o)?t(de,{}):t("span",{class:"ticking",children:(o<=-.5?"−":"+")+me(o)})}var Go=({node:e})=>e.no_jobs?t(y,{children:r(`no jobs
不运行作业`)}):t(pe,{used:e.load,limit:e.capacity});function Gr({total:e=0,available:o=0}){return e?t(pe,{used:e-o,limit:e,text:`${Math.round((1-o/e)*100)}%`}):t(de,{})}function Ho({node:{name:e,fault:o,set_status:n,measured:s}}){return!o||n!=="faulty"&&!s?.probe?.error?null:t(x,{tone:"bad",children:r(`Starts fail on node {node}: {why}
节点 {node} 无法启动任务：{why}`,{node:e,why:o.reason})})}var Hr=()=>[{title:r(`Node
节点`),cell:({name:e})=>t("a",{class:"name",href:sn(e),title:e,children:e})},{title:r(`Status
状态`),width:130,cell:e=>t(S,{state:e.status})},{title:r(`Role
角色`),width:84,cell:e=>e.leader?t("strong",{children:Xt(e)}):Xt(e)},{title:r(`Load
负载`),width:180,cell:e=>t(Go,{node:e})},{title:r(`Running
运行中`),width:80,show:"minor",cell:e=>E(e.running)},{title:r(`Memory
内存`),width:150,show:"wide",cell:({measured:e})=>t(Gr,{total:e?.memory_total,available:e?.memory_available})},{title:r(`Disk
磁盘`),width:150,show:"wide",cell:({measured:e})=>t(Gr,{total:e?.disk_total,available:e?.disk_available})},{title:r(`Lease
租约`),width:116,show:"minor",cell:e=>t(Vo,{node:e})},{title:r(`Clock
时钟偏差`),width:90,show:"wide",cell:e=>t(qo,{node:e})},{title:r(`Region
区域`),show:"minor",cell:e=>Wo(e)||t(de,{})},{title:r(`Version
版本`),show:"minor",cell:({version:e})=>t("span",{title:e,children:e})}],Qa=100,Ka=["ready","suspect,down","faulty","draining","maintenance","standby","left"];function Xa({summary:e}){let{q:o,label:n}=$e(),s={q:o,label:n,region:k("region").trim(),state:k("state")},a=Zt(s).data?.workers,i=F("/v1/nodes",{role:"worker",...s,page_token:k("page"),per_page:Qa}),l=v(i,Yt),c=Ve(l,({name:p})=>p),m=l.data?.next_page_token,d=l.data?.items.length??0;return t($,{title:r(`Workers
工作节点`),class:"workers",actions:t(Je,{selection:c,actions:[ut(c.rows,eo(e)),pt(c.rows)]}),children:[t(ye,{children:[t(We,{name:"q",label:r(`Filter by name
按名称筛选`),main:!0}),t(We,{name:"region",label:r(`Region
区域`)}),t(We,{name:"label",label:r(`Label: key=value
标签：键=值`)}),t(we,{name:"state",label:r(`Status
状态`),all:r(`Any state
所有状态`),words:Ka})]}),t(U,{of:l}),t(O,{label:r(`Workers
工作节点`),columns:Hr().filter(({title:p})=>p!==r(`Role
角色`)),rows:l.data?.items??(l.error&&[]),outdated:l.of!==i,keyOf:({name:p})=>p,selection:c,empty:r(`No worker matches.
没有符合条件的工作节点。`)},i),t("div",{class:"pager",children:[d>0&&a&&t("span",{children:r(`Showing {shown} of {n} worker|Showing {shown} of {n} workers
显示 {shown} 个，共 {n} 个工作节点`,{shown:d,n:a.nodes+a.left})}),m&&t("a",{href:A({page:m}),children:r(`Next page
下一页`)}),k("page")&&t("a",{href:A({page:null}),children:r(`First page
第一页`)})]})]})}function Ya(){let e=v("/v1/nodes?role=server&per_page=1000",Yt),o=Zt().data,n=Ve(e,({name:s})=>s);return t(B,{title:r(`Nodes
节点`),actions:t(Je,{selection:n,actions:[ut(n.rows,eo(o)),pt(n.rows)]}),children:[t(U,{of:e}),e.data?.items.map(s=>t(Ho,{node:s},s.id)),t(O,{label:r(`Nodes
节点`),columns:Hr(),rows:e.data?.items??(e.error&&[]),keyOf:({name:s})=>s,selection:n,empty:""}),o&&o.workers.nodes+o.workers.left>0&&t(y,{children:[t(qr,{summary:o}),t(Xa,{summary:o})]}),t(Jr,{})]})}function Ur({total:e,available:o}){return t(pe,{used:e-o,limit:e,text:`${mt(e-o)} / ${mt(e)}`})}var Uo=(e=[])=>e.length>0&&e.map(o=>t("div",{children:o},o)),Qr=({job:e,task:o,node:n,error:s})=>`${e}/${o} · ${s??n}`;function Za({node:{name:e,fault:o,measured:n,quarantined:s}}){let a=v(s?it(e,"/details"):null,{on:["node","run"]}).data,i=n?.probe;return!o&&!s?null:t("div",{class:"card padded",children:t(ee,{rows:[[r(`Starts that failed
失败的启动`),Uo([...new Set(o?.failed.map(Qr))])],[r(`Starts that worked elsewhere
其他节点上成功的启动`),Uo([...new Set(o?.worked?.map(Qr))])],[r(`Latest probe
最近一次探测`),o&&i?.fault===o.index&&(i.error??_("succeeded"))],[r(`Quarantined tasks
已隔离的任务`),Uo(a?.quarantined.map(({job:l,task:c,reason:m})=>`${l}/${c} · ${m}`))]]})})}function ei({node:e}){let o=e.measured,n=e.status_set_at&&t(y,{children:[_(e.set_status)," · ",t(C,{at:e.status_set_at})," ",e.status_set_by]});return t(y,{children:[t("div",{class:"card padded",children:t(ee,{rows:[[r(`Load
负载`),t(Go,{node:e})],[r(`Processors
处理器`),o&&t(pe,{used:o.average,limit:o.cores,text:`${o.average.toFixed(2)} / ${o.cores}`})],[r(`Memory
内存`),o&&t(Ur,{total:o.memory_total,available:o.memory_available})],[r(`Disk
磁盘`),o&&t(Ur,{total:o.disk_total,available:o.disk_available})]]})}),t(ee,{rows:[[r(`Role
角色`),Xt(e)],[r(`Status
状态`),n],[r(`Deadline
截止期限`),e.evict_at&&t(C,{at:e.evict_at})],[r(`Last contact
最近联系`),t(Qe,{at:e.last_contact})],[r(`Lease
租约`),t(Vo,{node:e})],[r(`Clock
时钟偏差`),t(qo,{node:e})],[r(`Log index
日志索引`),!e.worker&&e.applied_index&&t("span",{class:"ticking",children:E(e.applied_index)})],[r(`Address
地址`),e.http],[r(`Join token
加入令牌`),e.enrollment?.token],[r(`Namespaces
命名空间`),e.enrollment?.namespaces.join(", ")],[r(`Region
区域`),Wo(e)],[r(`Version
版本`),[e.version,e.os,e.arch].filter(Boolean).join(" · ")],[r(`Joined
加入时间`),t(C,{at:e.joined_at})],[r(`Labels
标签`),e.labels&&t(Ue,{of:e.labels})]]}),o?.disk_nearly_full&&t(x,{tone:"warn",children:o.output_cut?r(`The disk is full: output of jobs is not stored.
磁盘已满，作业输出不再保存。`):r(`The disk is nearly full.
磁盘即将写满。`)}),o?.backup_error&&t(x,{tone:"warn",children:r(`Its last backup failed: {why}
最近一次备份失败：{why}`,{why:o.backup_error})})]})}function ti({node:e}){let o=v(F("/v1/runs",{namespace:"*",node:e,per_page:50}),{on:["run"]});return t($,{title:r(`Latest runs
最近的运行`),actions:t("a",{href:F("/ui/runs",{node:e}),children:r(`All
全部`)}),children:t(I,{of:o,children:({items:n})=>t(O,{label:r(`Latest runs
最近的运行`),columns:zo(),rows:n,keyOf:({id:s})=>s,empty:r(`None so far.
暂无。`)})})})}function oi({name:e}){let o=v(it(e,"/details"),Yt),n=Zt().data,s=o.data?.node,a=o.error?.status===404?{data:{}}:o,i=s?[s]:[],l=t(y,{children:[t(j,{primary:!0,action:pt(i)}),t(j,{action:ut(i,eo(n))})]});return t(B,{title:s?.name??e,aside:s&&t(y,{children:[t(S,{state:s.status}),t(Wn,{silence:s.silence})]}),actions:l,children:t(I,{of:a,children:()=>s?t(y,{children:[t(Ho,{node:s}),t(Za,{node:s}),t(ei,{node:s}),t(Gn,{node:s.name}),t(ti,{node:s.name})]}):t(x,{tone:"bad",children:r(`There is no node {node}.
节点 {node} 不存在。`,{node:e})})})})}var ni=()=>[{title:r(`Pool
资源池`),cell:({name:e})=>t("strong",{title:e,children:e})},{title:r(`In use
已使用`),cell:({used:e,limit:o})=>t(pe,{used:e,limit:o})},{title:r(`Free
空闲`),width:110,show:"minor",cell:({used:e,limit:o})=>E(Math.max(o-e,0))},{title:r(`Jobs
作业`),width:110,cell:({jobs:e})=>E(e)}];function ri(){let e=v("/v1/pools?per_page=1000",{on:["pool"]});return t(B,{title:r(`Pools
资源池`),fill:!0,children:[t("p",{class:"description",children:r(`A pool bounds how much of the tasks that name it runs at once, whatever their jobs and nodes.
资源池限制使用它的任务的并发量，不区分作业和节点。`)}),t(U,{of:e}),t(O,{main:!0,label:r(`Pools
资源池`),columns:ni(),rows:e.data?.items??(e.error&&[]),keyOf:({name:o})=>o,empty:!e.error&&r(`There are none. A pool block in a job file makes one.
还没有资源池。可在作业文件中用 pool 块创建。`)})]})}function si({outcome:e,signal:o,exit_code:n,error:s="",note:a,late_result:i,idle_timeout:l}){let c=l&&r(`stopped because it printed nothing for {duration} (idle_timeout)
因 {duration} 内没有任何输出而被停止（idle_timeout）`,{duration:l}),d=(e==="failed"||e==="not_yet"||e==="skipped")&&!s?o?`killed by ${o}`:`exit code ${n}`:s,p=i&&!i.counted?`its node reported later: ${i.outcome??""}`:"";return[c,d,p,a].filter(Boolean).join("; ")}var ai=e=>!!(e.node||e.started_at);function ii(e,o){let n=e.shards>1||o.name?`${e.name}/${o.name??o.shard}`:e.name,s=o.wait?"waiting":o.state,i=[...o.past??[],...ai(o.attempt)?[o.attempt]:[]].map(c=>{let d=!c.node&&c.outcome==="succeeded"?o.reason:c.outcome?si(c):o.waiting;return{key:`${e.name} ${o.shard} ${c.number}`,name:n,task:e,shard:o,attempt:c,state:c.outcome??s,why:d?.length?d:c.placed??""}});return i.at(-1)?.state===s||o.state!=="pending"&&o.state!=="skipped"&&i.length>0?i:[...i,{key:`${e.name} ${o.shard}`,name:n,task:e,shard:o,state:s,why:o.waiting??o.reason??""}]}function Kr({tasks:e=[]}){return e.flatMap(o=>{let n=(o.left_out??[]).map(i=>{let l=`${o.name}/${i}`;return{key:l,name:l,task:o,state:"skipped",why:"no shard: the node was unreachable or faulty when the task started"}}),s={key:o.name,name:o.name,task:o,state:o.state,why:o.reason??""};if(!o.items?.length)return[s];let a=o.state==="skipped"&&!o.skipped;return[...o.items.flatMap(i=>ii(o,i)),...n,...a?[s]:[]]})}var ot=({attempt:e})=>!!(e?.started_at&&e.node);function Qo(e){let o=e.filter(ot),n=o.find(({shard:s})=>s?.state==="failed")?.shard;return o.findLast(({shard:s})=>s===n)??o.find(({state:s})=>s==="running")??o.at(-1)}function Xr(e,o,n="",s=""){let a=e.filter(i=>i.task.name===o&&(n===""||i.shard?.shard===Number(n)));return s!==""?a.find(i=>i.attempt?.number===Number(s)):(n===""?Qo(a):a.findLast(ot))??a.at(-1)}var li=/[^\r]{1,1000}/gu;function Yr(e){return e.streams.map(o=>({...o,lines:e.lines.filter(({stream:n})=>n===o.stream)}))}function ci(e){let o=[],n,s=({stream:a,offset:i,time:l,text:c})=>{let m=Math.max(Date.parse(l??"")||0,o.at(-1)?.time??0),d=c.replace(/\r?\n$/,"");(d.length<=1e3&&!d.includes("\r")?[d]:d.match(li)??[""]).forEach((u,f)=>o.push({stream:a,offset:i,piece:f,time:m,text:u}))};for(let a of e.flatMap(i=>i.lines))n=n?{...n,text:n.text+a.text}:a,a.text.endsWith(`
`)&&(s(n),n=void 0);return n&&s(n),o}function mi(e,{offset:o,first:n,next:s,size:a},i){let l=!i.at(-1)?.lines.at(-1)?.text.endsWith(`
`),c=o>n&&e[1]?.piece===0?1:0,m=s<a&&l&&e.at(-1)?.piece===0?e.length-1:e.length;return c<m?e.slice(c,m):e}var to=class{streams=new Map;sizes=new Map;rows=[];endsFirst={};reset(o){this.streams.clear(),this.sizes.clear(),this.append(o)}append(o){let n=this.streams.size===0;for(let s of Yr(o)){let a=this.streams.get(s.stream)??[],i=a.at(-1)?.next===s.offset;this.sizes.set(s.stream,s.size),!(i&&s.lines.length===0)&&(this.streams.set(s.stream,Zr(i?[...a,s]:[s],"oldest")),n=!0)}n&&this.merge()}prepend(o,n){let s=this.streams.get(o)??[],a=n.flatMap(Yr),[i]=s;i&&a.at(-1)?.next===i.offset?this.streams.set(o,Zr([...a,...s],"newest")):i&&(i.first=i.offset),this.merge()}merge(){let o=this.ranges.map(d=>{let p=this.streams.get(d.stream)??[];return{...d,rows:mi(ci(p),d,p)}}),n=o.filter(({offset:d,first:p})=>d>p).map(({stream:d,rows:p})=>({stream:d,time:p[0]?.time??0})),s=o.filter(({next:d,size:p})=>d<p).map(({stream:d,rows:p})=>({stream:d,time:p.at(-1)?.time??1/0})),[a]=n.sort((d,p)=>p.time-d.time),[i]=s.sort((d,p)=>d.time-p.time);this.endsFirst={above:a?.stream,below:i?.stream};let[l,c]=[a?.time??0,i?.time??1/0],m=({time:d})=>l>c||d>=l&&d<=c;this.rows=o.flatMap(({rows:d})=>d.filter(m)).sort((d,p)=>d.time-p.time)}get ranges(){return[...this.streams].map(([o,n])=>({stream:o,offset:n[0]?.offset??0,next:n.at(-1)?.next??0,first:n.reduce((s,a)=>Math.max(s,a.first),0),size:this.sizes.get(o)??0}))}get extent(){let o=n=>this.ranges.reduce((s,a)=>s+Math.max(n(a),0),0);return{before:o(n=>n.offset-n.first),behind:o(n=>n.size-n.next),size:o(n=>n.size)}}};function Zr(e,o){let n=()=>(e.at(-1)?.next??0)-(e[0]?.offset??0),s=()=>e.reduce((a,i)=>a+i.lines.length,0);for(;e.length>1&&(n()>1048576||s()>2e4);)e.splice(o==="oldest"?0:-1,1);return e}var di=32768,Ko=65536,ui=8192,pi=4*Ko,ft=({run:e,...o},n={})=>le(e,"/logs",{...o,...n}),oo=class{constructor(o){this.ref=o}ref;buffer=new to;missing="";tailOnly=!1;async read(o){let n=await kt(ft(this.ref,{format:"lines",limit:Ko,...o}));return this.missing=n.headers.get("X-Rota-Log-Missing")??"",this.tailOnly=n.headers.get("X-Rota-Log-Source")==="tail",await n.json()}async toEnd(){this.buffer.reset(await this.read({tail:di}))}async toStart(){this.buffer.reset(await this.read({offset:0}))}async toLine({stream:o,offset:n,time:s}){let a=o==="both"?{offset:0}:{[`${o}_offset`]:Math.max(n-ui,0),since:s??void 0};this.buffer.reset(await this.read(a))}async newer(o){if(this.tailOnly||o&&this.buffer.extent.behind>pi)return this.toEnd();let n=Object.fromEntries(this.buffer.ranges.map(({stream:i,next:l})=>[`${i}_offset`,l])),s=this.buffer.ranges.every(({next:i,size:l})=>i<l),a=await this.read({...n,stream:s&&!o?this.buffer.endsFirst.below:void 0});if(a.streams[0]?.stream==="both")return this.toEnd();this.buffer.append(a)}async older(){let o=this.buffer.ranges.find(({stream:l})=>l===this.buffer.endsFirst.above);if(!o)return;let{stream:n,offset:s,first:a}=o,i=[];for(let l=Math.max(a,s-Ko);l<s;){let c=await this.read({stream:n,offset:l,limit:s-l});if(this.tailOnly)return this.toEnd();if(i.push(c),l=Math.max(c.streams[0]?.next??s,l+1),c.lines.length===0)break}this.buffer.prepend(n,i)}};var no=500,es=e=>e.replace(/[\\^$.*+?()[\]{}|]/g,"\\$&");async function ts(e,o,n){let s=[],a={},i={};for(let l=!0;l;){let m=await(await kt(ft(e,{grep:es(o),ignore_case:"true",...a}),{signal:n})).json();if(s.push(...m.lines),s.length>no)return{lines:s.slice(0,no),limited:!0};l=!1;for(let{stream:d,next:p,size:u}of m.streams.filter(({stream:f})=>f!=="both"))a[`${d}_offset`]=p,l||=p<Math.min(i[d]??=u,u)}return{lines:s,limited:!1}}function os(e,o){let n=e.replace(/\x1b\[[0-9;]*m/g,"").replace(/\r?\n$/,""),s=new RegExp(es(o),"iu").exec(n);if(!s)return[n.slice(0,1e3),"",""];let a=s.index+s[0].length;return[s.index>60?`…${n.slice(s.index-40,s.index)}`:n.slice(0,s.index),s[0],n.slice(a,a+1e3)]}var fi=250;function ns({attempt:{run:e,task:o,shard:n,attempt:s},text:a,running:i,zone:l,onChoose:c}){let[m,d]=R();if(oe(()=>{let f=new AbortController,g=setTimeout(()=>{ts({run:e,task:o,shard:n,attempt:s},a,f.signal).then(b=>f.signal.aborted||d({text:a,found:b}),b=>f.signal.aborted||d({text:a,error:K(b).message}))},fi);return()=>{clearTimeout(g),f.abort()}},[e,o,n,s,a,i]),m?.text!==a)return t(be,{});if(!m.found)return t(x,{tone:"bad",children:m.error});let{lines:p,limited:u}=m.found;return t("div",{class:"matches",children:[t("small",{role:"status",children:u?r(`The first {count} matching lines
前 {count} 个匹配的行`,{count:no}):r(`Matching lines: {count}
匹配的行数：{count}`,{count:p.length})}),p.map(f=>{let[g,b,h]=os(f.text,a);return t("button",{class:f.stream,onClick:()=>c(f),children:[t("span",{class:"stamp",children:f.time&&Le(Date.parse(f.time),l).slice(11,19)}),t("bdi",{children:[t(Ie,{text:g}),t("mark",{children:t(Ie,{text:b})}),t(Ie,{text:h})]})]},`${f.stream} ${f.offset}`)})]})}Y(["off","已关闭"]);var qe=18,Xo=100,hi=400;function gi({buffer:e},{loaded:o,complete:n},s){let{behind:a}=e.extent;return s.leap??!o?s.leap??"end":s.nearTop&&e.endsFirst.above?"older":(s.following||s.nearBottom)&&(a>0||!n)?"newer":void 0}function bi(e,o,n){let[s,a]=R({reads:0,loaded:!1,complete:!1}),i=V(!1),l=gi(e,s,o),{running:c,following:m}=o;return oe(()=>{if(!l||i.current)return;let d=async()=>{i.current=!0;let f={loaded:!0,error:void 0,...l!=="older"&&{complete:!c}};try{typeof l=="object"?await e.toLine(l):l==="newer"?await e.newer(m):await e[{start:"toStart",end:"toEnd",older:"older"}[l]](),l!=="older"&&l!=="newer"&&n()}catch(g){f={error:K(g).message}}i.current=!1,a(g=>({...g,...f,reads:g.reads+1}))},p=l==="newer"&&c&&(m||e.buffer.extent.behind===0),u=setTimeout(()=>{d()},s.error?Tt:p?hi:0);return()=>clearTimeout(u)},[e,l,c,m,s,n]),s}var yi=(e,o)=>e.stream===o.stream&&e.offset===o.offset&&e.piece===o.piece,rs=(e,o)=>e.stream===o?.stream&&e.offset===o.offset;function ss({attempt:e,job:o,running:n,title:s,actions:a}){let[i]=R(()=>new oo(e)),[l,c]=R(!0),[m,d]=R(),[p,u]=R(""),[f,g]=R(),b=V(null),h=V({rows:[],scrolled:0}),[w]=R(()=>()=>{h.current.rows=[],d(void 0)}),{rows:L,extent:D}=i.buffer,{top:q,bottom:se,first:X,last:Te}=Ot(b,L.length,qe),nt=l?L.length<Xo:q<Xo,ae=bi(i,{running:n,following:l,nearTop:nt,nearBottom:se>L.length-Xo,leap:m},w);!l&&L!==h.current.rows&&(h.current.scrolled=b.current?.scrollTop??0),ge(()=>{let[T,J]=[b.current,h.current];if(!T||J.rows===L&&!l)return;let fe=Math.max(Math.floor(J.scrolled/qe),Math.min(2,J.rows.length-1)),st=J.rows[fe],bt=st?L.findIndex(io=>yi(io,st)):-1,ws=Math.max(L.findIndex(io=>rs(io,f))-3,0)*qe;T.scrollTop=l?T.scrollHeight:bt<0?ws:J.scrolled+(bt-fe)*qe,h.current={rows:L,scrolled:T.scrollTop},T.dispatchEvent(new Event("scroll"))},[L,l,f]);let so=({currentTarget:T})=>{let J=T.scrollHeight-T.scrollTop-T.clientHeight<qe/2;!J&&T.scrollTop<h.current.scrolled&&c(!1),J&&T.scrollTop>h.current.scrolled&&D.behind===0&&c(!0),h.current.scrolled=T.scrollTop},rt=T=>{c(T==="end"),g(typeof T=="object"?T:void 0),d(T)},ht=M(o),gt=`${e.task}/${e.shard} #${e.attempt}`,ao=D.before===0&&i.buffer.ranges.some(T=>T.first>0);return t("section",{class:"card log","aria-label":r(`Log of {attempt}
{attempt} 的日志`,{attempt:gt}),children:[t("div",{class:"card-head",children:[t("h2",{children:s}),t("div",{class:"actions",children:[t("small",{children:mt(D.size)}),t("input",{type:"search","aria-label":r(`Search the output
搜索输出`),placeholder:r(`Search the output
搜索输出`),maxLength:200,spellcheck:!1,autocomplete:"off",value:p,onInput:T=>u(T.currentTarget.value)}),t("button",{onClick:()=>rt("start"),children:r(`Start
开头`)}),t("button",{"aria-pressed":l,onClick:()=>rt("end"),children:n?r(`Follow
跟随`):r(`End
末尾`)}),t("a",{class:"button icon-button",href:yt(ft(e)),download:`${e.run}-${e.task}-${e.shard}-${e.attempt}.log`,"aria-label":r(`Download
下载`),title:r(`Download
下载`),children:t(Z,{name:"download"})}),a]})]}),ae.error&&t(x,{tone:"bad",children:ae.error}),i.missing&&t(x,{tone:"warn",children:r(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:i.missing})}),ao&&q===0&&t(x,{tone:"info",children:r(`The beginning was dropped: the task printed more than its output_limit.
输出超过 output_limit，开头部分已丢弃。`)}),p&&t(ns,{attempt:e,text:p,running:n,zone:ht,onChoose:rt}),t("div",{class:"lines",ref:b,tabIndex:0,role:"group","aria-label":gt,onScroll:so,children:[t("div",{style:{height:`${L.length*qe}px`,paddingTop:`${X*qe}px`},children:L.slice(X,Te).map(({stream:T,offset:J,piece:fe,time:st,text:bt})=>t("div",{class:T,"aria-current":rs({stream:T,offset:J},f)||void 0,children:[t("span",{class:"stamp",children:st>0&&fe===0&&Le(st,ht).slice(11,19)}),t("bdi",{children:t(Ie,{text:bt})})]},`${T} ${J} ${fe}`))}),!ae.loaded&&!ae.error&&t(be,{}),ae.loaded&&L.length===0&&t(G,{children:n?r(`Nothing written yet. A program may hold its output back until it has more, or ends.
尚无输出。程序可能会缓冲输出，直到积累更多内容或结束。`):r(`It printed nothing.
没有输出。`)})]})]})}var Yo=4;function as(e){let o=vt("task").slice(0,Yo).flatMap((n,s)=>Xr(e,n,vt("shard")[s],vt("attempt")[s])??[]);return o.length>0?[...new Set(o)]:[Qo(e)??[]].flat()}function ro(e){let o=e.length>1?e.filter(n=>n.attempt):e;return A({task:o.map(({task:n})=>n.name),shard:o.flatMap(({shard:n})=>n?String(n.shard):[]),attempt:o.flatMap(({attempt:n})=>n?String(n.number):[])})}function wi({run:e,one:o,others:n}){let{task:s,shard:a,attempt:i,name:l,state:c}=o,m=t(y,{children:[t("span",{class:"clip",children:[l," ",i&&`#${i.number}`]}),t(S,{state:c})]}),d=n.length>0&&t("a",{class:"button icon-button",href:ro(n),"aria-label":r(`Close
关闭`),title:r(`Close
关闭`),children:t(Z,{name:"cross"})});if(!a||!i||!ot(o))return t($,{title:m,actions:d,children:t(G,{children:[t("p",{children:s.wait_driver?r(`This task starts no process, so it has no log.
此任务不启动进程，因此没有日志。`):r(`It has not started, so there is no log.
尚未启动，因此没有日志。`)}),s.child_run_id&&t("p",{children:[r(`Called run
被调用的运行`)," ",t(W,{id:s.child_run_id})]}),o.why&&t(te,{text:o.why,job:P(e)})]})});let p={run:e.id,task:s.name,shard:a.shard,attempt:i.number};return t(ss,{attempt:p,job:P(e),running:!i.outcome,title:m,actions:d})}function is({run:e,shown:o}){return t("div",{class:"logs",children:o.map(n=>t(wi,{run:e,one:n,others:o.filter(s=>s!==n)},n.key))})}function ls({progress:{percent:e,message:o}}){let n=Math.floor(e);return t("span",{title:o,children:[t("span",{class:"meter",role:"progressbar","aria-label":r(`Reported progress
任务报告的进度`),"aria-valuenow":n,children:t("span",{class:"track",style:{width:"40px",marginBottom:"1px"},children:t("span",{class:"busy",style:{width:`${e}%`}})})})," ",n,"% ",o]})}function vi({one:{attempt:e,state:o},span:n}){if(!e?.started_at)return null;let s=l=>Math.min(Math.max(qn(l,n),0),1)*100,[a,i]=[s(N(e.started_at)),s(N(e.ended_at)||n.to)];return t("div",{class:"gantt",children:t("span",{class:Ce(o).tone,style:{left:`${a}%`,width:`${i-a}%`}})})}function ki({task:e,why:o}){let n=e.state==="waiting"?e.depends_on:void 0;return o||(n?.length?r(`after {job}
在 {job} 之后`,{job:n.slice(0,5).join(", ")+(n.length>5?", …":"")}):"")}var cs=()=>document.querySelector(".logs")?.scrollIntoView({block:"nearest"}),Zo=100;function xi(e,o,n){let s=c=>[...new Set(c.flatMap(({attempt:m})=>m?.node||[]))],a=Be(()=>s(e),[e]),i=a.length>Zo?s(e.slice(o,n+1)).slice(0,Zo):a,l=v(i.length>0?F("/v1/nodes",{id:[...i].sort().join()}):null,{on:["node"]});return new Map(l.data?.items.map(({id:c,name:m})=>[c,m]))}function ms({run:e,tries:o,shown:n}){let[[s,a],i]=R([0,Zo]),l=wt((f,g)=>i([f,g]),[]),c=xi(o,s,a),m=Be(()=>o.reduce((f,g)=>Math.min(f,N(g.attempt?.started_at)||1/0),1/0),[o]),d={from:m,to:Math.max(N(e.ended_at)||xt.value,m+1)},p=m<1/0&&t("span",{class:"gantt-axis",children:[t("span",{children:"0"}),t("span",{children:me(d.to-m)})]}),u=[{title:r(`Task
任务`),share:22,cell:f=>t("a",{href:ro([f]),onClick:cs,title:f.name,"aria-current":n.includes(f)||void 0,children:[f.name," ",f.attempt&&t("span",{class:"muted",children:["#",f.attempt.number]})]})},{title:r(`State
状态`),width:164,cell:({state:f})=>t(S,{state:f})},{title:r(`Node
节点`),width:100,show:"minor",cell:f=>t(Ee,{names:[c.get(f.attempt?.node??"")]})},{title:r(`Course
过程`),show:"minor",head:p||void 0,cell:f=>t(vi,{one:f,span:d})},{title:r(`Took
耗时`),width:84,show:"minor",cell:({attempt:f})=>f?.outcome&&!f.ended_at?t(de,{}):t(ve,{from:f?.started_at,to:f?.ended_at})},{title:r(`Why
说明`),cell:f=>{let g=f.attempt===f.shard?.attempt&&!f.shard?.waiting&&f.shard?.progress;if(g)return t(ls,{progress:g});let b=f.attempt===f.shard?.attempt&&f.task.child_run_id,h=ki(f);return t(y,{children:[b&&t(W,{id:b})," ",(h||!b)&&t(te,{text:h,job:P(e)})]})}},{title:r(`Show its log beside the others
并排显示此日志`),head:t(zn,{children:r(`Show its log beside the others
并排显示此日志`)}),width:48,cell:f=>ot(f)&&!n.includes(f)&&t("a",{class:"button icon-button plain pin",onClick:cs,href:ro([...n.slice(0,Yo-1),f]),"aria-label":r(`Show its log beside the others
并排显示此日志`),title:r(`Show its log beside the others
并排显示此日志`),children:t(Z,{name:"split"})})}];return t(O,{label:r(`Attempts
尝试`),tall:!0,columns:u,rows:o,onRange:l,keyOf:({key:f})=>f,isCurrent:f=>n.includes(f),empty:""})}var ds=20;function Ti({plan:e}){let o=(...n)=>{let s=e.tasks.filter(({action:a})=>n.includes(a)).map(({name:a})=>a);return s.slice(0,ds).join(", ")+(s.length>ds?", …":"")};return t(ee,{rows:[[r(`Kept
保留`),o("keep")],[r(`Will run
将运行`),o("continue","repeat","add")],[r(`Skipped or removed
跳过或移除`),o("skip","remove")],[r(`New workspace
新工作区`),e.new_workspace]]})}var us=e=>t("p",{children:r(`The run continues with version {to} instead of {from}.
此运行将使用版本 {to} 继续，而不是版本 {from}。`,{to:e.current_version??0,from:e.version})});function en(e,o){let n=$t(o&&!e.current_version?[]:[e]),s=e.tasks?.filter(({state:c})=>c==="succeeded")??[],a=c=>({update:o,from_tasks:[re(c,"from")].filter(Boolean)}),i=async c=>t(Ti,{plan:await H("POST",le(e.id,"/retry/plan"),a(c))}),l=c=>H("POST",le(e.id,"/retry"),a(c));return{...n,verb:o?r(`Retry with the current version
用当前版本重试`):n.verb,body:t(y,{children:[o?us(e):n.body,s.length>0&&t(Oe,{name:"from",label:r(`Also repeat a successful task and all tasks after it
同时重新运行一个已成功的任务及其下游任务`),options:[["",r(`(none)
（无）`)],...s.map(({name:c})=>[c,c])]}),t(Ye,{dryRun:i})]}),targets:n.targets.map(c=>({...c,perform:l}))}}var ps=e=>({verb:r(`Continue with the current version
用当前版本继续`),icon:"retry",body:us(e),targets:Ke(e)&&e.current_version?[yo(e,"/update")]:[]});function fs(e){let o=e.tasks?.filter(a=>a.failed>0)??[],n=async a=>{let i=re(a,"task"),l=o.find(({name:m})=>m===i)?.items,c=Rn(a,"shards").map(m=>{let d=/^\d+$/.test(m)?Number(m):l?.find(({name:p})=>p===m)?.shard;if(d===void 0)throw new ce(r(`Task {task} has no shard named {shard}.
任务 {task} 没有名为 {shard} 的分片。`,{task:i,shard:m}));return d});await H("POST",le(e.id,`/tasks/${encodeURIComponent(i)}/retry`),{shards:c})},s=o.some(a=>a.shards>1);return{verb:r(`Retry one task
重试单个任务`),icon:"retry",body:t(y,{children:[t("p",{children:r(`The failed shards of the task run again, followed by the tasks that depend on it.
该任务失败的分片将重新运行，随后运行其下游任务。`)}),t(Oe,{name:"task",label:r(`Task
任务`),options:o.map(({name:a})=>[a,a])}),s&&t(ze,{name:"shards",label:r(`Shards
分片`),hint:r(`Numbers or names, separated by commas. Leave empty for all failed shards.
编号或名称，用逗号分隔。留空表示所有失败的分片。`)})]}),targets:o.length>0&&(e.tasks_total>1||s)?[{...yo(e,""),perform:n}]:[]}}Y(["off","已关闭"]);var tn=5;function hs(e,o,n){let s=le(e.id,`/tasks/${encodeURIComponent(o.task)}/${n?"approve":"reject"}`);return{verb:n?r(`Approve
批准`):r(`Reject
拒绝`),icon:n?"check":"cross",dangerous:!n,body:t(y,{children:[o.wait?.message&&t("p",{children:o.wait.message}),t("label",{class:"field",children:[r(`Comment
备注`),t("input",{name:"comment",maxLength:300,autocomplete:"off"})]})]}),targets:[{name:o.task,requires:{to:"operate",namespace:e.namespace},perform:a=>H("POST",s,{comment:re(a,"comment"),attempt:o.attempt.number})}]}}var on=e=>e.items?.find(o=>o.wait);function gs({run:e}){let o=s=>s.wait?.kind==="approval",n=(e.tasks??[]).flatMap(s=>on(s)??[]).sort((s,a)=>Number(o(a))-Number(o(s)));return n.length===0?null:t(x,{tone:"info",children:[n.slice(0,tn).map(s=>t("p",{class:"spaced wait",children:[t("strong",{children:s.task}),t(te,{text:s.waiting,job:P(e)}),s.wait?.run_id&&t(W,{id:s.wait.run_id}),o(s)&&t(y,{children:[t(j,{primary:!0,action:hs(e,s,!0)}),t(j,{action:hs(e,s,!1)})]})]},s.task)),n.length>tn&&r(`and {n} more
另有 {n} 项`,{n:n.length-tn})]})}function _i({run:e}){let o=P(e),n=e.for??e.scheduled_at??(e.trigger==="delayed"&&e.not_before);return t(ee,{rows:[[r(`Run
运行`),t("span",{class:"mono",children:e.id})],[r(`Version
版本`),t("a",{href:he(o,"source",{version:e.version}),children:e.version})],[r(`Trigger
触发方式`),_(e.trigger)],[e.caller?r(`Called by
调用方`):r(`After run
上游运行`),e.upstream_run_id&&t(W,{id:e.upstream_run_id})],[r(`Due
计划时间`),n&&t(C,{at:n,job:o})],[r(`Time (run.time)
时间（run.time）`),e.run_time&&t(C,{at:e.run_time,job:o})],[r(`Started
开始时间`),t(C,{at:e.started_at,job:o})],[r(`Took
耗时`),t(ve,{from:e.started_at,to:e.ended_at})],[r(`Tasks ended
已结束任务`),e.tasks_total>1&&`${E(e.tasks_done)} / ${E(e.tasks_total)}`],[r(`Workspace
工作区`),e.workspace_node&&t(Ee,{names:[e.workspace_node]})],[r(`Params
参数`),e.params&&t(Ue,{of:e.params})]]})}function Li({run:e}){let o=v(le(e.id,"/why"),{on:["run"],run:e.id,every:Ke(e)?2e3:void 0}).data;if(!o?.cause||Ke(e)&&e.tasks?.some(s=>s.name===o.cause?.task&&on(s)))return null;let n=e.state==="succeeded"&&o.cause.kind!=="slow";return t(x,{tone:Ce(e.state).tone==="good"||e.delayed_until?"info":"warn",children:t("details",{children:[t("summary",{children:t(De,{of:n?{...e,cause:o.cause}:{failure:o.cause},job:P(e)})}),t(Ze,{why:o,job:P(e)})]})})}function Ci({run:e}){let o=Be(()=>Kr(e),[e]),n=as(o),s=k("view")==="graph"?"graph":"attempts",a=[["attempts",r(`Attempts
尝试`)],["graph",r(`Graph
依赖图`)]],i=e.tasks_total>1&&t(xe,{label:r(`Tasks
任务`),value:s,options:a,onChange:l=>ne(A({view:l}))});return t(y,{children:[t(_i,{run:e}),e.late_result&&t(x,{tone:e.late_result.counted?"info":"warn",children:r(`Late result: {text}
迟到的结果：{text}`,{text:e.late_result.text})}),t(Li,{run:e}),t(gs,{run:e}),t($,{title:r(`Tasks
任务`),actions:i,class:"attempts",children:s==="graph"?t(Qt,{tasks:e.tasks?.map(Mo)??[],shape:`${e.id} ${e.version}`,linkOf:({name:l})=>A({task:l,shard:null,attempt:null})}):t(ms,{run:e,tries:o,shown:n})}),t(is,{run:e,shown:n})]})}function Ri({id:e}){let o=v(le(e,"",{no_output:!0}),s=>({on:["run"],run:s?.id,every:s&&Ke(s)&&!s.delayed_until?700:void 0})),n=o.data;return t(B,{title:n?r(`Run of {job}
{job} 的运行`,{job:ie(P(n))}):r(`Run {id}
运行 {id}`,{id:e}),heading:n&&t(y,{children:[t(ke,{id:P(n)})," ",t("span",{class:"muted",children:"/"})," ",r(`Run
运行`)]}),fill:!0,zone:M(n&&P(n)),aside:n&&t(Jo,{run:n}),actions:n&&t(y,{children:[t(j,{primary:!0,action:en(n,!1),shortcut:"r"}),t(j,{action:en(n,!0)}),t(j,{action:fs(n)}),t(j,{action:ps(n)}),t(j,{action:Et([n])})]}),children:[t(I,{of:o,children:s=>t(Ci,{run:s})}),o.error?.status===404&&t("p",{children:[r(`A job keeps only its latest runs, and none for a time that was skipped. The outcome stays in the ledger.
作业只保留最近的运行，被跳过的计划没有运行。结果仍可在台账中查看。`)," ",t("a",{href:"/ui/ledger",children:r(`Ledger
台账`)})]})]})}function Si(){at("localStorage","signedOutAt",Date.now()),rn("sessionStorage"),at("sessionStorage","owner","")}async function bs(){lo.leaving=!0;let e=await fetch(yt("/logout"),{method:"POST",signal:AbortSignal.timeout(ln)}).catch(()=>null);if(!e?.headers.has("X-Rota-Node")||e.status===403)throw lo.leaving=!1,new ce(e?`HTTP ${e.status}`:r(`The node does not answer.
节点无响应。`));Si(),cn(e.ok||e.status===401?"signed-out":"unconfirmed")}function Pi({me:e,onClose:o}){let[n,s]=R(""),a=[[r(`Name
名称`),e.name??_(e.kind)],[r(`Role
角色`),_(e.role)],[e.isolated?r(`Limited to namespaces
仅限命名空间`):r(`Changes in namespaces
可变更的命名空间`),e.namespaces?.join(", ")],[r(`Jobs run as
作业运行用户`),e.as?.join(", ")],[r(`Valid until
有效期至`),e.expires_at&&Re(Date.parse(e.expires_at),M())]];return t(Fe,{title:r(`Account
账户`),onClose:o,children:[t("dl",{class:"account-details",children:a.map(([i,l])=>l&&t("div",{children:[t("dt",{children:i}),t("dd",{children:l})]},i))}),!e.session&&t("p",{class:"muted",children:r(`The browser sends a password with each request. Close it to sign out.
浏览器随每个请求发送密码。关闭浏览器即可退出登录。`)}),n&&t(x,{tone:"bad",children:`${r(`You are still signed in.
你仍处于登录状态。`)} ${n}`}),t("div",{class:"actions",children:[t("button",{onClick:o,children:r(`Close
关闭`)}),e.session&&t("button",{class:"primary",onClick:()=>{bs().catch(i=>s(K(i).message))},children:r(`Sign out
退出登录`)})]})]})}function ys({rows:e}){return t("dl",{class:"keys",children:e.map(([o,n])=>t("div",{children:[t("dt",{children:o.split(" ").map(s=>t("kbd",{children:s},s))}),t("dd",{children:n})]},o))})}function Ai(){return t(Fe,{title:r(`Keyboard shortcuts
键盘快捷键`),wide:!0,onClose:()=>Un.value=null,children:[t("div",{class:"columns",children:[t(ys,{rows:Hn.map(({key:e,title:o})=>[`g ${e}`,r(o)])}),t(ys,{rows:[["Ctrl K",r(`Go to a job, run, node or page
跳转到作业、运行、节点或页面`)],["/",r(`Filter
筛选`)],["j k",r(`Next and previous row
下一行、上一行`)],["Enter",r(`Open the row
打开该行`)],["x",r(`Select the row
选中该行`)],["r",r(`Run or retry
运行或重试`)],["+ -",r(`Zoom the timeline
缩放时间线`)],["← →",r(`Move the timeline
平移时间线`)],["Esc",r(`Close, or leave a field
关闭，或离开输入框`)],["?",r(`This list
本列表`)]]})]}),t("p",{children:[t("a",{href:"/ui/tables",target:"_self",children:r(`Page without scripts
无脚本页面`)})," · ",t("a",{href:"/ui/licenses.txt",target:"_self",children:r(`Licences
许可证`)})]})]})}export{Pi as AccountDialog,$s as Apply,js as Audit,Vs as Autoscale,Us as Cron,Ys as Events,Ai as Help,Fa as Job,Va as Ledger,oi as Node,Ya as Nodes,ri as Pools,Ri as Run,qa as Runs};
