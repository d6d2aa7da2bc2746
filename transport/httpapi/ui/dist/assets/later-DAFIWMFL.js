import{$ as $t,$a as Dt,$b as M,A as K,Aa as Ae,Ab as Bt,Ac as Zn,B as A,Ba as vt,Bb as kt,Bc as er,C as H,Ca as Co,Cc as tr,D as ke,Da as Pn,Db as Fe,E as de,Ea as An,Eb as pe,Ec as or,F as et,Fa as Nn,Fb as Oe,Fc as nr,G as wt,Ga as z,Gb as xt,Gc as Qt,H as wn,Hb as be,I as vn,Ia as j,Ib as Ee,Ic as rr,Ja as $,Jb as Ce,Jc as sr,Ka as X,Kb as Vn,L as x,La as Fn,Lb as Jt,M as Ot,Ma as v,Mb as Be,N as fe,Na as Z,Nb as zt,O as F,Oa as he,Ob as N,P as re,Pa as W,Pb as ue,Q as Pe,Qa as ae,Qb as T,Ra as ot,Rb as rt,S as ie,Sa as nt,Sb as Se,T as te,Tb as st,U as kn,Ua as On,Ub as Wt,V as To,Va as O,Vb as ye,W as xn,Wb as U,X as Et,Xa as Ue,Xb as Je,Y as Tn,Ya as V,Yb as qn,Z as I,Za as En,Zb as Vt,_ as _e,_a as $n,_b as Hn,a as b,ac as ze,ba as _n,bb as k,bc as Un,c as Nt,ca as Cn,cc as Gn,da as Sn,db as So,dc as Ke,ec as Qn,f as L,fb as It,g as le,gb as ee,gc as qt,h as Te,hb as Me,i as G,ib as ge,j as He,ja as _o,jb as Lo,jc as Y,k as Ft,ka as Ln,kb as Ro,kc as D,la as Rn,lb as Ge,lc as Ht,mb as Qe,na as tt,nb as Mt,nc as Kn,o as bn,oa as De,ob as jn,oc as Xn,p as yt,pa as jt,pb as Dn,q as yn,qa as t,qb as In,ra as se,rb as Mn,rc as Le,s as J,sa as Ie,sb as Bn,t as Ze,tb as Jn,ub as zn,v as E,vb as Wn,vc as Yn,w as n,wb as Ne,wc as at,x as _,xc as Ao,y as C,yb as Po,yc as Ut,z as je,zb as R,zc as Gt}from"./chunk-PDASDOQL.js";import{a as Es,b as $s}from"./chunk-SQE76S5B.js";var Ar=Es((Ep,Pr)=>{"use strict";var Ve=[[{color:"0, 0, 0",class:"ansi-black"},{color:"187, 0, 0",class:"ansi-red"},{color:"0, 187, 0",class:"ansi-green"},{color:"187, 187, 0",class:"ansi-yellow"},{color:"0, 0, 187",class:"ansi-blue"},{color:"187, 0, 187",class:"ansi-magenta"},{color:"0, 187, 187",class:"ansi-cyan"},{color:"255,255,255",class:"ansi-white"}],[{color:"85, 85, 85",class:"ansi-bright-black"},{color:"255, 85, 85",class:"ansi-bright-red"},{color:"0, 255, 0",class:"ansi-bright-green"},{color:"255, 255, 85",class:"ansi-bright-yellow"},{color:"85, 85, 255",class:"ansi-bright-blue"},{color:"255, 85, 255",class:"ansi-bright-magenta"},{color:"85, 255, 255",class:"ansi-bright-cyan"},{color:"255, 255, 255",class:"ansi-bright-white"}]],Da=/(https?:\/\/(?:[A-Za-z0-9#;/?:@=+$',_.!~*()[\]-]|&amp;|%[A-Fa-f0-9]{2})+)/gm,zo=class e{static escapeForHtml(o){return new e().escapeForHtml(o)}static linkify(o){return new e().linkify(o)}static ansiToHtml(o,r){return new e().ansiToHtml(o,r)}static ansiToJson(o,r){return new e().ansiToJson(o,r)}static ansiToText(o,r){return new e().ansiToText(o,r)}constructor(){this.fg=this.bg=this.fg_truecolor=this.bg_truecolor=this.link=null,this.bright=0,this.decorations=[]}setupPalette(){this.PALETTE_COLORS=[];for(let c=0;c<2;++c)for(let m=0;m<8;++m)this.PALETTE_COLORS.push(Ve[c][m].color);let o=[0,95,135,175,215,255],r=(c,m,d)=>o[c]+", "+o[m]+", "+o[d],s,a,i;for(let c=0;c<6;++c)for(let m=0;m<6;++m)for(let d=0;d<6;++d)this.PALETTE_COLORS.push(r(c,m,d));let l=8;for(let c=0;c<24;++c,l+=10)this.PALETTE_COLORS.push(l+", "+l+", "+l)}escapeForHtml(o){return o.replace(/[&<>\"]/gm,r=>r=="&"?"&amp;":r=='"'?"&quot;":r=="<"?"&lt;":r==">"?"&gt;":"")}linkify(o){return o.replace(Da,r=>`<a href="${r}">${r}</a>`)}ansiToHtml(o,r){return this.process(o,r,!0)}ansiToJson(o,r){return r=r||{},r.json=!0,r.clearLine=!1,this.process(o,r,!0)}ansiToText(o,r){return this.process(o,{hyperlinks:!!(r&&r.hyperlinks)},!1)}process(o,r,s){let a=this;r==null&&(r={});let i=o.split(r.hyperlinks?/\033\[|(?=\033\]8;)/:/\033\[/),l=i.shift();r.hyperlinks&&/^\033\]8;/.test(l)&&(i.unshift(l),l=""),r.clearLine=/\r/.test(o);let c=i.map(m=>this.processChunk(m,r,s));if(r&&r.json){let m=a.processChunkJson("",r);return m.content=l,m.clearLine=r.clearLine,c.unshift(m),r.remove_empty&&(c=c.filter(d=>!d.isEmpty())),c}else c.unshift(l);return c.join("")}processChunkJson(o,r,s){r=typeof r>"u"?{}:r;let a=r.use_classes=typeof r.use_classes<"u"&&r.use_classes,i=r.key=a?"class":"color",l={content:o,fg:null,bg:null,fg_truecolor:null,bg_truecolor:null,isInverted:!1,clearLine:r.clearLine,decoration:null,decorations:[],was_processed:!1,isEmpty:()=>!l.content};r.hyperlinks&&(l.link=null);let c=o.match(/^([!\x3c-\x3f]*)([\d;]*)([\x20-\x2c]*[\x40-\x7e])([\s\S]*)/m),m=r.hyperlinks&&o.match(/^\x1B\]8;[^;\x07\x1B]*;([^\x07\x1B]*)(?:\x07|\x1B\\)([\s\S]*)/);if(m&&(c=[o,"","","m",m[2]]),!c)return l;let d=l.content=c[4],u=m?[]:c[2].split(";");if(c[1]!==""||c[3]!=="m"||!s)return l;let p=this;for(m&&(p.link=m[1]||null);u.length>0;){let f=u.shift(),g=parseInt(f);if(isNaN(g)||g===0)p.fg=p.bg=null,p.decorations=[];else if(g===1)p.addDecoration("bold");else if(g===2)p.addDecoration("dim");else if(g===3)p.addDecoration("italic");else if(g===4)p.addDecoration("underline");else if(g===5)p.addDecoration("blink");else if(g===7)p.addDecoration("reverse");else if(g===8)p.addDecoration("hidden");else if(g===9)p.addDecoration("strikethrough");else if(g===21)p.removeDecoration("bold");else if(g===22)p.removeDecoration("bold"),p.removeDecoration("dim");else if(g===23)p.removeDecoration("italic");else if(g===24)p.removeDecoration("underline");else if(g===25)p.removeDecoration("blink");else if(g===27)p.removeDecoration("reverse");else if(g===28)p.removeDecoration("hidden");else if(g===29)p.removeDecoration("strikethrough");else if(g===39)p.fg=null;else if(g===49)p.bg=null;else if(g>=30&&g<38)p.fg=Ve[0][g%10][i];else if(g>=90&&g<98)p.fg=Ve[1][g%10][i];else if(g>=40&&g<48)p.bg=Ve[0][g%10][i];else if(g>=100&&g<108)p.bg=Ve[1][g%10][i];else if(g===38||g===48){let y=g===38;if(u.length>=1){let h=u.shift();if(h==="5"&&u.length>=1){let w=parseInt(u.shift());if(w>=0&&w<=255)if(!a)this.PALETTE_COLORS||p.setupPalette(),y?p.fg=this.PALETTE_COLORS[w]:p.bg=this.PALETTE_COLORS[w];else{let P=w>=16?"ansi-palette-"+w:Ve[w>7?1:0][w%8].class;y?p.fg=P:p.bg=P}}else if(h==="2"&&u.length>=3){let w=parseInt(u.shift()),P=parseInt(u.shift()),B=parseInt(u.shift());if(w>=0&&w<=255&&P>=0&&P<=255&&B>=0&&B<=255){let Q=w+", "+P+", "+B;a?y?(p.fg="ansi-truecolor",p.fg_truecolor=Q):(p.bg="ansi-truecolor",p.bg_truecolor=Q):y?p.fg=Q:p.bg=Q}}}}}if(p.fg!=="ansi-truecolor"&&(p.fg_truecolor=null),p.bg!=="ansi-truecolor"&&(p.bg_truecolor=null),p.fg===null&&p.bg===null&&p.decorations.length===0&&p.link===null)return l;{let f=[],g=[],y={};return l.fg=p.fg,l.bg=p.bg,l.fg_truecolor=p.fg_truecolor,l.bg_truecolor=p.bg_truecolor,l.decorations=p.decorations,l.decoration=p.decorations.slice(-1).pop()||null,r.hyperlinks&&(l.link=p.link),l.was_processed=!0,l}}processChunk(o,r,s){r=r||{};let a=this.processChunkJson(o,r,s),i=r.use_classes;if(a.decorations=a.decorations.filter(f=>{if(f==="reverse"){a.fg||(a.fg=Ve[0][7][i?"class":"color"]),a.bg||(a.bg=Ve[0][0][i?"class":"color"]);let g=a.fg;a.fg=a.bg,a.bg=g;let y=a.fg_truecolor;return a.fg_truecolor=a.bg_truecolor,a.bg_truecolor=y,a.isInverted=!0,!1}return!0}),r.json)return a;if(a.isEmpty())return"";if(!a.was_processed)return a.content;let l=[],c=[],m=[],d={},u=f=>{let g=[],y;for(y in f)f.hasOwnProperty(y)&&g.push("data-"+y+'="'+this.escapeForHtml(f[y])+'"');return g.length>0?" "+g.join(" "):""};a.isInverted&&(d["ansi-is-inverted"]="true"),a.fg&&(i?(l.push(a.fg+"-fg"),a.fg_truecolor!==null&&(d["ansi-truecolor-fg"]=a.fg_truecolor,a.fg_truecolor=null)):l.push("color:rgb("+a.fg+")")),a.bg&&(i?(l.push(a.bg+"-bg"),a.bg_truecolor!==null&&(d["ansi-truecolor-bg"]=a.bg_truecolor,a.bg_truecolor=null)):l.push("background-color:rgb("+a.bg+")")),a.decorations.forEach(f=>{if(i){c.push("ansi-"+f);return}f==="bold"?c.push("font-weight:bold"):f==="dim"?c.push("opacity:0.5"):f==="italic"?c.push("font-style:italic"):f==="hidden"?c.push("visibility:hidden"):f==="strikethrough"?m.push("line-through"):m.push(f)}),m.length&&c.push("text-decoration:"+m.join(" "));let p=a.content;return(!a.link||l.length||c.length||Object.keys(d).length)&&(i?p='<span class="'+l.concat(c).join(" ")+'"'+u(d)+">"+p+"</span>":p='<span style="'+l.concat(c).join(";")+'"'+u(d)+">"+p+"</span>"),a.link&&/^(https?|ftp|mailto|file):/i.test(a.link)&&(p='<a href="'+a.link.replace(/"/g,"&quot;")+'">'+p+"</a>"),p}addDecoration(o){this.decorations.indexOf(o)<0&&this.decorations.push(o)}removeDecoration(o){let r=this.decorations.indexOf(o);for(;r>=0;)this.decorations.splice(r,1),r=this.decorations.indexOf(o)}};Pr.exports=zo});var No=200,js=2e3;function oe(e,o,r,s="page"){let a=A(e,{...o,page_token:x(s)}),[i,l]=L({list:a,row:0}),c=Math.max(i.list===a?i.row:0,fe("row")),m=Math.min((Math.floor((c+No/2)/No)+1)*No,js),d=A(e,{...o,page_token:x(s),per_page:m}),u=k(d,r),p=G(a);p.current=a;let f=Ft((g,y)=>{let h=p.current;l(w=>w.list===h&&y<=w.row?w:{list:h,row:y})},[]);return{...u,rows:u.data?.items??(u.error&&[]),outdated:So(u.of)!==So(d),onRange:f,pageParam:s}}function it({list:{data:e}}){if(!e)return null;let o=e.next_page_token;return t("div",{class:"pager",children:[t("span",{children:o?n(`{n} rows loaded, more available
已加载 {n} 行，还有更多`,{n:e.items.length}):n(`{n} row|{n} rows
共 {n} 行`,{n:e.items.length})}),x("page")&&t("a",{href:F({page:null,row:null}),children:n(`Newest
最新`)}),o&&t("a",{href:F({page:o,row:null}),children:n(`Older
更早`)})]})}function xe({list:e,empty:o,...r}){let s=e.data?.next_page_token;return t(b,{children:[t(Z,{of:e}),t(D,{...r,tall:!0,rows:e.rows,outdated:e.outdated,onRange:e.onRange,empty:!e.error&&o}),(s??x(e.pageParam))&&t("div",{class:"card-foot",children:[x(e.pageParam)&&t("a",{href:F({[e.pageParam]:null}),children:n(`First page
第一页`)}),s&&t("a",{href:F({[e.pageParam]:s}),children:n(`Next page
下一页`)})]})]})}var lt=({children:e})=>t(be,{children:[t(Ee,{name:"ns",label:n(`Namespace
命名空间`),main:!0}),e]}),Xe=()=>({namespace:x("ns").trim()||"*"}),Kt=()=>t(ee,{name:"namespace",label:n(`Namespace
命名空间`),defaultValue:x("ns").trim()||jt(),required:!0}),ct=({id:e})=>t("strong",{title:e,children:t(st,{id:e})}),We=e=>({title:n(`Actions
操作`),head:t(Ht,{children:n(`Actions
操作`)}),width:180,cell:o=>t("span",{class:"row-actions",children:e(o).map(r=>t(O,{action:r},r.verb))})});J(["off","已关闭"]);var ir=(e,o,r=!1)=>A(`/v1/secrets/${encodeURIComponent(o)}`,{namespace:e,force:r}),ar=e=>({verb:e?n(`Replace
替换`):n(`Set a secret
设置机密`),icon:e?void 0:"plus",body:t(b,{children:[!e&&t(b,{children:[t(ee,{name:"name",label:n(`Name
名称`),required:!0,autofocus:!0,hint:n(`A secret with the same name is replaced.
同名机密将被替换。`)}),t(Kt,{})]}),t("label",{class:"field",children:[n(`Value
值`),t("textarea",{class:"masked",name:"value",required:!0,autofocus:!0,autocomplete:"off",autocapitalize:"off",spellcheck:!1})]})]}),targets:[{name:e?K(C(e)):"",requires:{to:"change secrets",namespace:e?.namespace},perform:o=>I("PUT",ir(e?.namespace??V(o,"namespace").trim(),e?.name??V(o,"name").trim()),{value:V(o,"value")})}]}),Ds=e=>({verb:n(`Delete
删除`),dangerous:!0,body:t(Me,{name:"force",label:n(`Delete it even if jobs or receivers use it. They will then fail.
即使有作业或接收方在使用也删除，它们随后将会失败。`)}),targets:[{name:K(C(e)),requires:{to:"change secrets",namespace:e.namespace},perform:o=>I("DELETE",ir(e.namespace,e.name,o.has("force")))}]});function Is(){let e=oe("/v1/secrets",Xe(),{on:["audit"]}),o=location.protocol==="https:",r=k(o?null:"/v1/secure").data,s=o||r?.dev,a=De({to:"change secrets"});return t(j,{title:n(`Secrets
机密`),actions:s&&t(O,{action:ar()}),children:[t("p",{class:"description",children:[n(`Jobs and receivers refer to secrets by name. Values are never shown.
作业和接收方通过名称引用机密。机密的值不会显示。`)," ",a]}),r&&!s&&!a&&t(v,{tone:"info",children:[n(`Setting a secret requires a key file on the nodes and an HTTPS connection. You can also run:
设置机密需要节点上有密钥文件，并使用 HTTPS 连接。也可以执行：`)," ",t("code",{children:"rota secret put NAME"})]}),t(lt,{}),t(xe,{label:n(`Secrets
机密`),list:e,columns:[{title:n(`Name
名称`),cell:i=>t(ct,{id:C(i)})},{title:n(`Last set
上次设置`),width:Y,cell:i=>t(T,{at:i.set_at})},{title:n(`By
操作者`),cell:i=>t(M,{text:i.set_by})},We(i=>[...s?[ar(i)]:[],Ds(i)])],keyOf:C,empty:n(`There are no secrets.
没有机密。`)})]})}J(["isolated","隔离"]);var lr="abcdefghijklmnopqrstuvwxyz234567",Ms=52;async function Bs(e){let o=Array.from(crypto.getRandomValues(new Uint8Array(Ms)),i=>lr[i%lr.length]).join(""),r=new Uint8Array(await crypto.subtle.digest("SHA-256",new TextEncoder().encode(o))),s={name:Ge(e,"name"),role:V(e,"role"),isolated:e.has("isolated"),namespaces:Qe(e,"namespaces"),as:Qe(e,"as"),expires_in:Ge(e,"expires"),digest:btoa(String.fromCharCode(...r))},a=await I("POST","/v1/tokens",s);return{...a,token:`rota_${a.pin}_${a.id}_${o}`}}function Js(){let[e,o]=L("viewer"),[r,s]=L(!1);return t(b,{children:[t(ee,{name:"name",label:n(`Name
名称`),required:!0,autofocus:!0}),t(ge,{name:"role",label:n(`Role
角色`),options:["viewer","operator","admin"].map(a=>[a,_(a)]),onChange:a=>o(a.currentTarget.value)}),e!=="admin"&&t(Me,{name:"isolated",label:n(`Isolated: it can read only its own namespaces
隔离：只能读取自己的命名空间`),checked:r,onChange:()=>s(!r)}),(e==="operator"||e==="viewer"&&r)&&t(ee,{name:"namespaces",label:n(`Namespaces
命名空间`),required:!0,hint:`${n(`Separated by commas.
用逗号分隔。`)} ${n(`* means all namespaces.
* 表示所有命名空间。`)}`}),e==="operator"&&t(ee,{name:"as",label:n(`Jobs run as
作业运行用户`),hint:n(`Users, separated by commas. Without a user, the token cannot apply or delete jobs.
用户名，用逗号分隔。未指定用户时，此令牌不能应用或删除作业。`)}),t(ee,{name:"expires",label:n(`Expires after
有效期`),placeholder:"90d",hint:n(`Leave empty for a token that never expires.
留空则永不过期。`)})]})}var cr=e=>({verb:n(`Create a token
创建令牌`),icon:"plus",body:t(Js,{}),targets:[{name:"",requires:{to:"administer"},perform:o=>Bs(o).then(e)}]});J(["expired","已过期"],["worker","工作节点"]);var zs=({name:e,role:o})=>({verb:n(`Revoke
吊销`),dangerous:!0,body:t(b,{children:[t("p",{children:o==="worker"?n(`No more workers can join with this token. Workers that have joined keep running.
工作节点将无法再用此令牌加入。已加入的工作节点继续运行。`):n(`The token and its sessions stop working immediately. This cannot be undone.
此令牌及其会话将立即失效。此操作无法撤销。`)}),tt.value?.kind==="token"&&tt.value.name===e&&t(v,{tone:"warn",children:n(`You are signed in with this token.
你正在使用此令牌登录。`)})]}),targets:[{name:e,requires:{to:"administer"},perform:()=>I("DELETE",`/v1/tokens/${encodeURIComponent(e)}`)}]}),Ws=e=>e.revoked_at?"revoked":e.expires_at&&N(e.expires_at)<=_e()?"expired":"valid",Vs=({role:e,isolated:o,job:r,namespaces:s,as:a})=>[_(e),o&&n(`isolated
隔离`),r&&K(C(r)),s?.join(", "),a&&n(`as {users}
运行用户 {users}`,{users:a.join(", ")})].filter(Boolean).join(" · "),qs=()=>[{title:n(`Name
名称`),share:16,cell:({name:e})=>t(ct,{id:e})},{title:n(`State
状态`),width:110,cell:e=>t(R,{state:Ws(e)})},{title:n(`Rights
权限`),cell:e=>t(M,{text:Vs(e)})},{title:n(`Valid until
有效期至`),width:180,show:"minor",cell:e=>t(T,{at:e.revoked_at??e.expires_at})},{title:n(`Last used
上次使用`),width:180,show:"minor",cell:e=>t(T,{at:e.last_used_at})},{title:n(`Created by
创建者`),width:180,show:"wide",cell:e=>t(M,{text:e.created_by})},{...We(e=>e.revoked_at?[]:[zs(e)]),width:100}];function Hs({token:{name:e,token:o=""},onHide:r}){let s=()=>{navigator.clipboard.writeText(o).then(()=>nt(n(`Copied.
已复制。`)),()=>nt(n(`The browser refused to copy. Select the token and copy it yourself.
浏览器拒绝了复制，请选中令牌手动复制。`)))};return t(v,{tone:"warn",children:t("div",{class:"stack",role:"status",children:[t("strong",{children:n(`Copy the token {name} now. It cannot be shown again.
请立即复制令牌 {name}，之后将无法再次显示。`,{name:e})}),t("code",{class:"new-token",children:o}),t("span",{class:"spaced",children:[t("button",{class:"primary",onClick:s,children:n(`Copy
复制`)}),t("button",{onClick:r,children:n(`Close
关闭`)})]})]})})}function Us(){let e=oe("/v1/tokens",{},{on:["audit"]}),o=k("/v1/secure").data,[r,s]=L(),a=isSecureContext&&o?.pin;return t(j,{title:n(`Tokens
令牌`),actions:a&&!r&&t(O,{action:cr(s)}),children:[o&&!o.secured&&t(v,{tone:"warn",children:[n(`This cluster is open: anyone who can reach it has full access, without a token. To change that, see:
此集群未启用安全模式：能连接到它的人无需令牌即有全部权限。如需启用，请参阅：`)," ",t("code",{children:"rota secure --help"})]}),o&&!a&&t(v,{tone:"info",children:n(`Creating a token requires a key file on the nodes and an HTTPS connection.
创建令牌需要节点上有密钥文件，并使用 HTTPS 连接。`)}),r&&t(Hs,{token:r,onHide:()=>s(void 0)}),t(xe,{label:n(`Tokens
令牌`),list:e,columns:qs(),keyOf:({id:i})=>i,empty:n(`There are no tokens.
没有令牌。`)})]})}function Gs(){return tt.value?De({to:"administer"})?t(j,{title:n(`Tokens
令牌`),children:t(v,{tone:"info",children:n(`Only an admin can see and change tokens.
只有管理员可以查看和修改令牌。`)})}):t(Us,{}):t(he,{})}var Fo=({spec:{namespace:e="default",name:o=""}})=>C({namespace:e,name:o});function Qs(e){let{namespace:o,name:r=""}=e.spec,s=(l="")=>A(`/v1/receivers/${encodeURIComponent(r)}${l}`,{namespace:o}),a=K(Fo(e)),i=async()=>{let{delivered:l,error:c=""}=await I("POST",s("/test"));if(!l)throw new ie(n(`The test message was not delivered: {error}
测试消息未送达：{error}`,{error:c}))};return[{verb:n(`Test
测试`),body:t("p",{children:n(`Sends a test message to {to}.
向 {to} 发送一条测试消息。`,{to:e.to})}),targets:[{name:a,requires:{to:"operate",namespace:o},perform:i}]},{verb:n(`Delete
删除`),dangerous:!0,body:t("p",{children:n(`The receiver gets no more notifications. It cannot be deleted while a job names it.
此接收方将不再收到通知。仍有作业引用时无法删除。`)}),targets:[{name:a,requires:{to:"apply",namespace:o},perform:()=>I("DELETE",s())}]}]}var Ks=({failures:e,withheld:o,messages:r})=>e?"failing":o?"withheld":r>0?"ok":"unused",Xs=()=>[{title:n(`Name
名称`),share:16,cell:e=>t(ct,{id:Fo(e)})},{title:n(`State
状态`),width:110,cell:e=>t(R,{state:Ks(e)})},{title:n(`Destination or error
目标地址或错误`),cell:({spec:e,to:o,failures:r,last_error:s,withheld:a})=>t(M,{text:r?s:a??`${e.kind??""} · ${o}`})},{title:n(`Waiting
等待中`),width:80,show:"minor",cell:({pending:e})=>E(e)},{title:n(`Last delivery
上次送达`),width:180,show:"minor",cell:e=>t(T,{at:e.sent_at})},{title:n(`Jobs
作业`),width:80,show:"wide",cell:({jobs:e})=>E(e)},{...We(Qs),width:150}],Ys=()=>[{title:n(`Time
时间`),width:180,show:"minor",cell:e=>t(T,{at:e.occurred_at})},{title:n(`Subject
对象`),share:16,cell:e=>e.job?t(ye,{id:C(e)}):t(M,{text:e.subject})},{title:n(`State
状态`),width:110,cell:e=>t(R,{state:e.status})},{title:n(`Event
事件`),width:100,show:"minor",cell:e=>t(M,{text:_(e.event)})},{title:n(`Receiver
接收方`),share:14,cell:e=>t(M,{text:e.receiver??e.to})},{title:n(`Last error
最近的错误`),cell:e=>t(M,{text:e.last_error})},{title:n(`Next attempt
下次尝试`),width:180,show:"wide",cell:e=>t(T,{at:e.status==="pending"?e.next_at:null})}];function Zs(){let e={on:["notification","audit"]},o=oe("/v1/receivers",Xe(),e),r=oe("/v1/notifications",Xe(),e,"notifications");return t(j,{title:n(`Receivers
接收方`),children:[t("p",{class:"description",children:n(`Receivers get alerts about jobs and the cluster. A receiver block in a job file defines one.
接收方接收作业和集群的告警。可在作业文件中用 receiver 块定义。`)}),t(lt,{}),t(xe,{label:n(`Receivers
接收方`),list:o,columns:Xs(),keyOf:Fo,empty:n(`There are no receivers.
没有接收方。`)}),t($,{title:n(`Undelivered notifications
未送达的通知`),children:t(xe,{label:n(`Undelivered notifications
未送达的通知`),list:r,columns:Ys(),keyOf:({seq:s})=>String(s),empty:n(`There are no undelivered notifications.
没有未送达的通知。`)})})]})}J(["expired","已过期"]);function ea(){let e={job:n(`Job
作业`),labels:n(`Labels
标签`),...!De({to:"administer"})&&{node:n(`Node
节点`)}},[o,r]=L("job");return t(b,{children:[t(ge,{name:"kind",label:n(`Silence by
静音范围`),options:Object.entries(e),onChange:s=>r(s.currentTarget.value)}),t(ee,{name:o,label:e[o]??"",required:!0,autofocus:!0,placeholder:o==="labels"?"team=data, tier=batch":void 0},o),o!=="node"&&t(Kt,{})]})}var ta=e=>({namespace:V(e,"namespace").trim(),job:V(e,"job").trim(),labels:Qe(e,"labels"),node:V(e,"node").trim()}),oa=()=>({verb:n(`Create a silence
创建静音`),icon:"plus",body:t(b,{children:[t(ea,{}),t(Zn,{})]}),targets:[{name:"",requires:{to:"operate"},perform:e=>I("POST","/v1/silences",{...ta(e),...er(e)})}]}),na=()=>[{title:n(`Subject
对象`),cell:e=>t("strong",{children:t(M,{text:tr(e)})})},{title:n(`State
状态`),width:110,show:"minor",cell:({ended:e})=>t(R,{state:e?"expired":"muted"})},{title:n(`Ends
结束时间`),width:180,cell:e=>t(T,{at:e.ends_at})},{title:n(`Reason
原因`),cell:({reason:e})=>t(M,{text:e})},{title:n(`By
操作者`),width:130,show:"minor",cell:({by:e})=>t(M,{text:e})},{title:n(`Held back
已拦截`),width:100,show:"minor",cell:({suppressed:e})=>E(e)},{...We(e=>e.ended?[]:[{...or(e),verb:n(`Expire
结束`)}]),width:100}];function ra(){let e=x("ended")!=="",o=oe("/v1/silences",{...Xe(),ended:e},{on:["audit","notification"],every:1e4});return t(j,{title:n(`Silences
静音`),actions:t(O,{action:oa()}),children:[t("p",{class:"description",children:n(`A silence holds back alerts for everyone. A problem that remains when it ends is reported then.
静音期间，告警对所有人暂停发送。结束时仍存在的问题届时会发出通知。`)}),t(lt,{children:t(Me,{label:n(`Show expired silences
显示已过期的静音`),checked:e,onChange:()=>re(xt({ended:e?null:1}))})}),t(xe,{label:n(`Silences
静音`),list:o,columns:na(),keyOf:({id:r})=>r,empty:n(`There are no silences.
没有静音。`)})]})}function Xt({label:e,text:o,onChange:r,diagnostics:s,reveal:a}){let i=G(null),[l,c]=L(),m=G({label:e,text:o,onChange:r});m.current={label:e,text:o,onChange:r},le(()=>{let u;return import("./codeview-XU47I3GY.js").then(({CodeView:p})=>{let{label:f,text:g,onChange:y}=m.current,h=y&&(w=>m.current.onChange?.(w));i.current&&c(u=new p(i.current,f,g,h))},()=>c("failed")),()=>u?.destroy()},[]);let d=l==="failed"?void 0:l;return Te(()=>d?.setText(o),[d,o]),le(()=>d?.mark(s??[]),[d,s]),le(()=>a&&d?.reveal(a),[d,a]),t(b,{children:[!l&&t(he,{}),l==="failed"&&t(v,{tone:"bad",children:n(`This part of the page could not be loaded. Reload it.
页面的这一部分加载失败，请刷新页面。`)}),t("div",{class:"editor",ref:i,hidden:!d})]})}function mr(e){let[o,r]=e,s=o===255&&r===254?"utf-16le":o===254&&r===255?"utf-16be":"utf-8";try{let a=new TextDecoder(s,{fatal:!0}).decode(e);return a.includes("\0")?void 0:a.replace(/\r\n?/g,`
`)}catch{return}}function dr(e){let o=new Map,r=0;return e.split(/\r?\n/).forEach((s,a)=>{let[,i,l=""]=/^\s*([^\s=]+)\s*=\s?(.*)$/s.exec(s)??[];i?o.set(i,l):s.trim()&&(r||=a+1)}),{values:Object.fromEntries(o),bad:r}}async function Yt(e){if(e.size>16777216)throw new ie(n(`{name} is larger than 16 MiB.
{name} 超过 16 MiB。`,{name:e.name}));let o=mr(new Uint8Array(await e.arrayBuffer()));if(o===void 0)throw new ie(n(`{name} is not text in UTF-8. Save it as UTF-8, and open it again.
{name} 不是 UTF-8 文本。请另存为 UTF-8 后重新打开。`,{name:e.name}));return o}J(["off","已关闭"]);var aa={crontab:"crontab",systemd:"systemd",dkron:"Dkron",nomad:"Nomad","xxl-job":"XXL-JOB",cronicle:"Cronicle",kubernetes:"Kubernetes"},ia=e=>e==="crontab"||e==="systemd",pr="*";async function la(e,o){let r=["format","node","timezone","user","smtp","kind","cron"],{format:s="",node:a,...i}=Object.fromEntries(r.map(p=>[p,V(e,p).trim()])),l=V(e,"text"),c=l.trim()?[...o,{name:s,text:l}]:o,m=a===pr?{anywhere:!0}:{node:a},{parts:d,notes:u}=await I("POST","/v1/import",{format:s,files:c,...m,...i});if(d.length>1)throw new ie(n(`These jobs do not fit into one file. Import fewer, or use rota import --out.
这些作业无法放入一个文件。请分批导入，或使用 rota import --out。`));return{name:`${s}.hcl`,text:d[0]??"",notes:u}}function Oo({name:e,label:o,options:r}){return t("label",{class:"field",children:[o,t("select",{name:e,children:r.map(([s,a])=>t("option",{value:s,children:a},s))})]})}function ca(){let[e,o]=L(""),r=k(A("/v1/nodes",{q:e.trim()})).data,s=(r?.items??[]).filter(({status:l})=>l!=="left").map(({name:l})=>[l,l]),[a,i]=L(!1);return r?.next_page_token&&!a&&i(!0),t(b,{children:[a&&t("label",{class:"field",children:[n(`Filter by name
按名称筛选`),t("input",{type:"search",autocomplete:"off",value:e,onInput:l=>o(l.currentTarget.value)})]}),t(Oo,{name:"node",label:n(`Node
节点`),options:[...s,[pr,n(`Any node
任意节点`)]]},s.join())]})}function ma({format:e}){return t(b,{children:[ia(e)&&t(ca,{}),t("label",{class:"field",children:[n(`Time zone
时区`),t("input",{name:"timezone",placeholder:"UTC",autocomplete:"off"})]}),t("label",{class:"field",children:[n(`User, if the entry names none
用户（条目未指定时）`),t("input",{name:"user",autocomplete:"off"})]}),t("label",{class:"field",children:[n(`Mail server
邮件服务器`),t("input",{name:"smtp",placeholder:"localhost:25",autocomplete:"off"})]}),e==="crontab"&&t(b,{children:[t(Oo,{name:"kind",label:n(`Kind of crontab
crontab 类型`),options:[["",n(`By its lines
按内容判断`)],["user",n(`Of a user
用户 crontab`)],["system",n(`Of the system
系统 crontab`)],["anacron","anacron"]]}),t(Oo,{name:"cron",label:n(`Its cron
cron 程序`),options:[["",n(`Not known
未知`)],["debian","Debian"],["cronie","cronie"]]})]})]})}function ur({onImported:e,onClose:o}){let[r,s]=L("crontab"),[a,i]=L([]),[l,c]=L(!1),[m,d]=L({}),u=G(null),p=h=>d({error:te(h).message}),f=h=>{d({}),Promise.all(Array.from(h??[],async w=>({name:w.name,text:await Yt(w)}))).then(w=>i(P=>[...P.filter(({name:B})=>!w.some(Q=>Q.name===B)),...w]),p)},g=h=>{h.dataTransfer?.types.includes("Files")&&(h.preventDefault(),h.type==="drop"&&f(h.dataTransfer.files))},y=h=>{h.preventDefault(),d({busy:!0}),la(new FormData(h.currentTarget),a).then(e).then(o,p)};return t(Ie,{wide:!0,title:n(`Import from another scheduler
从其他调度器导入`),onClose:o,children:t("form",{class:"import",onSubmit:y,onDragOver:g,onDrop:g,children:[t("div",{class:"options",children:[t("label",{class:"field",children:[n(`Format
格式`),t("select",{name:"format",value:r,onChange:h=>s(h.currentTarget.value),children:Object.entries(aa).map(([h,w])=>t("option",{value:h,children:w},h))})]}),t(ma,{format:r})]}),t("label",{class:"field",children:[n(`Paste the text, or drop files here
粘贴文本，或将文件拖到此处`),t("textarea",{name:"text",class:"mono",wrap:"off",spellcheck:!1,onInput:h=>c(h.currentTarget.value.trim()!=="")})]}),a.length>0&&t("div",{class:"targets",children:[a.map(({name:h})=>t("span",{class:"tag",children:h},h)),t("button",{type:"button",class:"link",onClick:()=>i([]),children:n(`Remove the files
移除文件`)})]}),m.error&&t(v,{tone:"bad",children:m.error}),t("div",{class:"ends",children:[t("button",{type:"button",onClick:()=>u.current?.click(),children:n(`Open a file
打开文件`)}),t("input",{type:"file",multiple:!0,hidden:!0,ref:u,onChange:({currentTarget:h})=>{f(h.files),h.value=""}}),t("button",{type:"submit",class:"primary",disabled:m.busy===!0||!l&&a.length===0,children:n(`Put into the editor
放入编辑器`)})]})]})})}J(["leader","主节点"]);var da=400,pa=1e3;async function ua({name:e,text:o,variables:r,shadow:s},a){let{values:i,bad:l}=dr(r);if(l)throw new ie(n(`Line {n} of the variables is not NAME=VALUE.
变量的第 {n} 行不是 NAME=VALUE 格式。`,{n:l}),400);return I("POST",A("/v1/plan",{namespace:a,with_body:!0}),{files:[{name:e,text:o}],variables:i,shadow:s})}function fr({name:e,text:o,variables:r,shadow:s},a){let[i,l]=L({answered:""}),[c,m]=L(0),d=G({busy:!1,missed:!1,took:0});le(()=>{let p=0,f=()=>{p=0,m(g=>g+1)};return Ln(()=>({on:["job","pool","leader"]}),()=>p||=setTimeout(f,Math.max(pa,En(d.current.took))))},[]),le(()=>{if(!i.error||!$n(i.error))return;let p=setTimeout(()=>m(f=>f+1),Dt);return()=>clearTimeout(p)},[i]);let u=JSON.stringify([e,o,r,s,a]);return le(()=>{let p=d.current,g=setTimeout(()=>{if(p.missed=p.busy)return;p.busy=!0;let y=performance.now();ua({name:e,text:o,variables:r,shadow:s},a).then(h=>l({answered:u,plan:h}),h=>l({answered:u,error:te(h)})).finally(()=>{p.busy=!1,p.took=performance.now()-y,p.missed&&m(h=>h+1)})},da);return()=>clearTimeout(g)},[u,e,o,r,s,a,c]),{...i,request:u}}var $e=100,Eo=({jobs:e,pools:o=[],receivers:r=[],declared:s=[]})=>e.some(a=>a.action!=="none")||[...o,...r,...s].some(({changed:a})=>a),Zt=({created:e,changed:o})=>e?"create":o?"update":"none",eo=({of:e})=>e.length>$e?t(X,{children:n(`and {n} more
另有 {n} 项`,{n:e.length-$e})}):null;function hr({of:e=[]}){return t(b,{children:e.slice(0,$e).map(o=>t(v,{tone:"warn",children:o},o))})}function gr({error:e,onReveal:o}){return e.diagnostics.length===0?t(v,{tone:"bad",children:e.message}):t(b,{children:[e.diagnostics.slice(0,$e).map((r,s)=>t(v,{tone:"bad",children:[r.line>0&&t("button",{class:"link place",onClick:()=>o(r),children:[r.file,":",r.line,":",r.column]})," ",t("strong",{lang:"en",children:r.summary}),t("p",{lang:"en",children:r.detail})]},s)),t(eo,{of:e.diagnostics})]})}function fa({job:e,zone:o}){return t("section",{class:"planned",children:[t("h3",{children:[t(R,{state:e.action})," ",t(st,{id:C(e.job)}),e.paused&&t(R,{state:"paused"}),e.shadow&&t(R,{state:"shadow"})]}),!!e.changes?.length&&t(It,{changes:e.changes}),!!e.next?.length&&t("small",{children:n(`Due next
即将触发`)}),!!e.next?.length&&t("ol",{"aria-label":n(`Due next
即将触发`),children:e.next.map(r=>t("li",{children:t(T,{at:r,zone:o})},r))})]})}function br({of:e=[]}){return t(b,{children:e.slice(0,$e).map(o=>t("section",{class:"planned",children:[t("h3",{children:[t(R,{state:Zt(o)})," ",n(`Receiver {name}, {kind}
接收方 {name}（{kind}）`,{name:C(o),kind:o.kind})]}),o.attributes&&t("small",{children:o.attributes.join(", ")})]},C(o)))})}function yr({of:e=[]}){return t(b,{children:e.slice(0,$e).map(({kind:o,namespace:r,name:s="",...a})=>t("section",{class:"planned",children:t("h3",{children:[t(R,{state:Zt(a)})," ",o==="calendar"?n(`Calendar {name}
日历 {name}`,{name:C({namespace:r,name:s})}):n(`Defaults of namespace {namespace}
命名空间 {namespace} 的默认值`,{namespace:r})]})},`${o} ${r}/${s}`))})}function wr({of:e}){return t("section",{class:"planned notes",children:[t("h3",{children:n(`Notes of the import
导入说明`)}),e.length===0&&t("p",{class:"muted",children:n(`Everything was carried over.
所有内容均已转换。`)}),e.slice(0,$e).map(({file:o,line:r,level:s,message:a},i)=>t("p",{children:[t(R,{state:s})," ",t("span",{class:"mono",children:r?`${o}:${r}`:o})," ",t("span",{lang:"en",children:a})]},i)),t(eo,{of:e})]})}function vr({plan:e}){let o=({job:s})=>e.apply?.jobs?.find(({namespace:a,name:i})=>a===s.namespace&&i===s.name)?.schedules?.find(a=>a.timezone)?.timezone,r=e.jobs.toSorted((s,a)=>+(s.action==="none")-+(a.action==="none"));return t(b,{children:[t(hr,{of:e.warnings}),e.pools?.map(s=>t("section",{class:"planned",children:t("h3",{children:[t(R,{state:Zt(s)})," ",n(`Pool {name}, limit {n}
资源池 {name}，上限 {n}`,{name:s.name,n:s.limit})]})},s.name)),t(br,{of:e.receivers}),t(yr,{of:e.declared}),r.slice(0,$e).map(s=>t(fa,{job:s,zone:o(s)},C(s.job))),t(eo,{of:r}),!Eo(e)&&t(X,{children:n(`Nothing would change.
没有任何变更。`)})]})}function kr({answer:e}){return t("div",{class:"saved",role:"status",children:[t(v,{tone:"info",children:n(`Saved.
已保存。`)}),t(hr,{of:e.warnings}),t(br,{of:e.receivers}),t(yr,{of:e.declared}),e.items.slice(0,$e).map(o=>t("section",{class:"planned",children:t("h3",{children:[t(R,{state:Zt(o)})," ",t(Wt,{id:C(o.job)}),o.shadow&&t(R,{state:"shadow"}),t("span",{class:"muted",children:n(`Version {version}
版本 {version}`,{version:String(o.version)})})]})},C(o.job))),t(eo,{of:e.items})]})}var ha=`job "hello" {
  schedule {
    cron     = "30 2 * * *"
    timezone = "Europe/Berlin"
  }

  task "greet" {
    driver  = "shell"
    command = "echo hello from $ROTA_NODE"
  }
}
`;function xr({original:e,version:o,namespace:r}){let s=`draft ${x("job")}`,[a,i]=L(()=>({...bn("sessionStorage",s)})),[l,c]=L({}),[m,d]=L(),[u,p]=L(),[f,g]=L(!1),y=G(null),h={...e,...a},{plan:w,error:P,request:B,answered:Q}=fr(h,r),ce=Q===B,ne=l.saved?.request===B?l.saved.answer:void 0;Te(()=>yt("sessionStorage",s,ne?void 0:a),[s,a,ne]);let Re=S=>{i(q=>({...q,...S,base:q.base??(S.text===void 0?void 0:o)})),c(q=>({...q,saved:void 0})),d(void 0)},ht=S=>c({error:te(S).message}),me=De({to:"apply"}),vo=ce&&w!==void 0&&Eo(w)&&!l.busy&&!ne,gt=async()=>{c({busy:!0});let S=await I("PUT",A("/v1/jobs",{namespace:r}),w?.apply);c({saved:{request:B,answer:S}}),i(q=>({...q,base:S.items.find(({job:ve})=>C(ve)===x("job"))?.version??q.base})),Rn()},Rt=S=>{let q=S.files?.[0];q&&Yt(q).then(ve=>Re({name:q.name,text:ve,notes:void 0}),ve=>d(te(ve).message)),S.value=""},Pt=t(b,{children:[h.text!==e.text&&!ne&&t("button",{onClick:()=>i({}),children:n(`Discard changes
放弃修改`)}),t("button",{onClick:()=>y.current?.click(),children:n(`Open a file
打开文件`)}),t("button",{"aria-disabled":me!=="",title:me||void 0,onClick:()=>g(!me),children:n(`Import
导入`)}),f&&t(ur,{onImported:Re,onClose:()=>g(!1)}),t("input",{type:"file",hidden:!0,ref:y,onChange:S=>Rt(S.currentTarget)})]}),ko=t(b,{children:[t("label",{class:"shadow-mode",title:n(`Jobs that are new record their times and start nothing, until they are released.
新作业只记录计划时间，转为正式之前不启动运行。`),children:[t("input",{type:"checkbox",checked:h.shadow??!1,onChange:S=>Re({shadow:S.currentTarget.checked})}),n(`Shadow mode
影子模式`)]}),t(On,{class:"primary save",off:!vo,denied:me,onClick:()=>{gt().catch(ht)},children:n(`Save
保存`)})]});return t("div",{class:"columns workbench",children:[t($,{title:h.name,actions:Pt,children:[t(Xt,{label:n(`Job file
作业文件`),text:h.text,onChange:S=>Re({text:S}),diagnostics:ce?P?.diagnostics.filter(({file:S})=>S===h.name):void 0,reveal:u}),t("div",{class:"card-foot",children:[t("label",{class:"field",children:[n(`Namespace
命名空间`),t("input",{value:x("ns"),placeholder:r,onInput:S=>Pe({ns:S.currentTarget.value})})]}),t("label",{class:"field",children:[n(`Variables
变量`),t("textarea",{rows:1,placeholder:"NAME=VALUE",value:h.variables,onInput:S=>Re({variables:S.currentTarget.value})})]})]})]}),t($,{title:n(`What Save would do
保存后的效果`),actions:ko,children:t("div",{class:"plan",tabIndex:0,role:"group","aria-label":n(`What Save would do
保存后的效果`),"aria-busy":!ce,children:[a.base!==void 0&&o!==void 0&&o>a.base&&t(v,{tone:"warn",children:n(`You began with version {base}. Save would replace version {version}, which was applied since.
您的修改基于版本 {base}。保存将覆盖此后应用的版本 {version}。`,{base:String(a.base),version:String(o)})}),_o.value&&t(v,{tone:"warn",children:_o.value}),l.error&&t(v,{tone:"bad",children:l.error}),m&&t(v,{tone:"bad",children:m}),ne&&t(kr,{answer:ne}),me&&t(v,{tone:"info",children:me}),P&&!me&&t(gr,{error:P,onReveal:S=>p({...S})}),a.notes&&t(wr,{of:a.notes}),w&&!ne&&t(vr,{plan:w})]})})]})}function ga(){let e=tt.value?.namespaces??[];return e.includes("*")||e.includes("default")?"default":e[0]??"default"}function ba(){let e=x("job"),o=e?H(e,"/source"):null,r=k(o,{on:["job"],job:e}),{namespace:s,name:a}=je(e),i=x("ns").trim()||(e?s:ga());return t(j,{title:n(`Apply
应用`),fill:!0,children:[r.data?.verified===!1&&t(v,{tone:"info",children:[n(`This block uses variables or locals, which are not kept with it. Add them again.
此配置块使用的变量或局部值未被保存，请重新添加。`)," ",t("a",{href:ke(e,"source",{form:"json"}),children:n(`What runs
实际生效`)})]}),Qt.value?e?t(W,{of:r.error||r.of===o?r:{},children:({text:l,form:c,version:m})=>t(xr,{version:m,original:{name:`${a}.${c}`,text:l,variables:""},namespace:i},[Qt.value,e].join())}):t(xr,{original:{name:"jobs.hcl",text:ha,variables:""},namespace:i},Qt.value):t(he,{})]})}function $o({of:{principal:e,kind:o,claimed:r,address:s}}){let a=[e&&_(o),r&&n(`name not verified
名称未经验证`),s].filter(Boolean).join(" · ");return t("span",{title:`${e??_(o)} · ${a}`,children:[e??_(o)," ",t("small",{children:a})]})}var ya=()=>[{title:n(`Time
时间`),width:Y,cell:e=>t(T,{at:e.time})},{title:n(`Change
操作`),width:160,cell:e=>_(e.command)},{title:n(`Subject
对象`),cell:({subject:e})=>t(M,{text:e})},{title:n(`By
操作者`),cell:e=>t($o,{of:e})}];function wa(){let e={subject:x("subject").trim(),principal:x("principal").trim()},o=oe("/v1/audit",e,{on:["audit"]});return t(j,{title:n(`Audit
审计`),fill:!0,children:[t(be,{children:[t(Ee,{name:"subject",label:n(`Filter by subject
按对象筛选`),main:!0}),t(Ee,{name:"principal",label:n(`Exact user
操作者（全名）`)})]}),t(Z,{of:o}),t(D,{main:!0,label:n(`Audit
审计`),columns:ya(),rows:o.rows,outdated:o.outdated,keyOf:({seq:r})=>String(r),onRange:o.onRange,empty:!o.error&&n(`No change matches the filter.
没有符合条件的操作。`)}),t(it,{list:o})]})}var va=.85;function we({used:e,limit:o,text:r}){let s=o>0?Math.min(e/o,1):0;return t("span",{class:"meter",children:[t("span",{class:"track",children:t("span",{class:s>=va?"warn":"busy",style:{width:`${s*100}%`}})}),r??`${E(e)} / ${E(o)}`]})}function Tt(e){let o=Math.min(Math.floor(Math.log2(Math.max(e,1))/10),4),r=e/1024**o;return`${r.toFixed(o>0&&r<10?1:0)} ${["B","KiB","MiB","GiB","TiB"][o]??""}`}var jo=(e=0)=>`${Math.round(e*100)}%`,ka=e=>`${e.days?.join(",")??""} ${[e.from,e.to].join("–")} ${e.timezone??"UTC"}: ${n(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min??0,max:e.max??0})}`;function xa({steps:e}){return t("span",{class:"spaced",children:e.map(({request:o,state:r,name:s,error:a})=>t("span",{title:a,children:t(R,{state:r,children:[s,_(r),a].filter(Boolean).join(" · ")})},o))})}var Ta=()=>[{title:n(`Time
时间`),width:Y,cell:({at:e})=>t(T,{at:e})},{title:n(`Decision
决策`),width:190,cell:({kind:e,nodes:o,want:r})=>`${e==="up"?n(`Scale up
扩容`):n(`Scale down
缩容`)} ${o} → ${r}`},{title:n(`Load
负载`),width:80,show:"minor",cell:({load:e})=>jo(e)},{title:n(`Reason
原因`),cell:({reason:e})=>t(M,{text:e})},{title:n(`Steps
步骤`),cell:xa}];function _a({events:e}){let o=e.flatMap(({steps:r})=>r.flatMap(({state:s,request:a})=>s==="missing"?a:[])).join(", ");return o===""?null:t(v,{tone:"bad",children:[n(`Scaling up is suspended, because the machines of {requests} have not joined. Terminate them at the provider, then run:
已停止购买：{requests} 的机器未加入。请先在供应方释放它们，然后执行：`,{requests:o})," ",t("code",{children:"rota autoscale resume"})]})}function Ca({settings:e}){let o=k("/v1/nodes/summary",{on:["node","run"],every:5e3}).data,r=s=>o?o.servers[s]+o.workers[s]:0;return t("div",{class:"card padded",children:t(ae,{rows:[[n(`Provider
提供方`),e.provider?_(e.provider):n(`off
已关闭`)],[n(`Nodes ready
就绪节点`),o&&String(r("ready_for_jobs"))],[n(`Load
负载`),o&&t(we,{used:r("load"),limit:r("capacity")})],[n(`Limits
范围`),e.provider&&n(`{min} to {max} nodes
{min} 到 {max} 个节点`,{min:e.min??0,max:e.max??0})],[n(`Limits by time of day
分时段范围`),e.hours?.map(ka).join(" · ")],[n(`New nodes per hour
每小时最多新增`),e.max_per_hour],[n(`Managed join tokens
所管理工作节点的加入令牌`),e.worker_tokens?.join(", ")],[n(`Scale up above
扩容阈值`),e.provider&&jo(e.scale_up_at)],[n(`Scale down below
缩容阈值`),e.provider&&jo(e.scale_down_at)],[n(`Window
观察窗口`),e.provider&&Oe(e.window)],[n(`Scale-up cooldown
扩容冷却`),e.provider&&Oe(e.up_cooldown)],[n(`Scale-down cooldown
缩容冷却`),e.provider&&Oe(e.down_cooldown)]]})})}function Sa(){let e=k("/v1/autoscale",{on:["node","audit"],every:5e3});return t(j,{title:n(`Autoscaling
自动伸缩`),children:t(W,{of:e,children:({settings:o,events:r})=>t(b,{children:[t(_a,{events:r}),t(Ca,{settings:o}),t($,{title:n(`Decisions
决策`),children:o.provider||r.length>0?t(D,{label:n(`Decisions
决策`),columns:Ta(),rows:r,keyOf:({index:s})=>String(s),empty:n(`None yet.
暂无。`)}):t(X,{children:[t("p",{children:n(`Autoscaling is off. An admin can turn it on with:
自动伸缩未开启。管理员可用以下命令开启：`)}),t("code",{children:"rota autoscale set --help"})]})})]})})})}J(["off","已关闭"]);var Do=["30 2 * * *","*/15 9-17 * * MON-FRI","0 6 1 * *","@weekly"],La=["UTC",...Intl.supportedValuesOf("timeZone")];function Ra({dst:e}){if(!e)return null;let o=e==="gap"?n(`The clock change skips this time, so the job runs right after the change.
该时间被时钟跳过，因此在其后立即运行。`):n(`This time occurs twice because of the clock change.
该时间会出现两次。`);return t("span",{class:"spaced",title:o,children:[t(R,{state:"late",children:_(e)}),o]})}var Pa=e=>[{title:n(`Due
计划时间`),width:Y,cell:({time:o})=>t(T,{at:o,zone:e})},{title:e,width:230,show:"minor",cell:({time:o})=>t("span",{class:"mono local",children:o})},{title:n(`From now
距现在`),width:130,cell:({time:o})=>t(rt,{at:o})},{title:n(`Daylight saving
夏令时`),cell:Ra}];function Io({name:e,label:o,placeholder:r,list:s}){return t("label",{class:"field",children:[o,t("input",{name:e,class:e==="expr"?"mono":"","data-key":e==="expr"?"/":void 0,list:s,value:x(e),placeholder:r,spellcheck:!1,autocomplete:"off",onInput:a=>Pe({[e]:a.currentTarget.value})})]})}function Aa(){let e=x("expr").trim()||Do[0],o=x("tz").trim()||"UTC",r=k(A("/v1/cron",{expr:e,tz:o,after:x("after").trim(),lang:Ze.value}),{every:1e4});return t(j,{title:n(`Cron
Cron`),zone:z(void 0,o),children:[t("div",{class:"card padded cron",children:[t(Io,{name:"expr",label:n(`Expression
表达式`),placeholder:Do[0]??""}),t(Io,{name:"tz",label:n(`Time zone
时区`),placeholder:o,list:"zones"}),t(Io,{name:"after",label:n(`After
之后`),placeholder:"2027-03-27T00:00:00Z"}),t("datalist",{id:"zones",children:La.map(s=>t("option",{value:s},s))}),t("p",{class:"spaced",children:[t("span",{class:"muted",children:n(`Minute, hour, day of month, month, day of week; or with seconds first. Try:
依次为分、时、日、月、星期，最前面可加秒。例如：`)}),Do.map(s=>t("a",{class:"tag mono",href:F({expr:s}),children:s},s))]})]}),t(W,{of:r,children:({words:s,timezone:a,times:i})=>t($,{title:s,class:"cron-times",children:t(D,{label:n(`Due times
计划时间`),columns:Pa(a),rows:i,keyOf:({time:l})=>l,empty:n(`This expression has no future times.
不会再触发。`)})})})]})}J(["leader","主节点"]);function Na({from:e,until:o,restarted:r}){let s=pe(N(o)-N(e)),a=r?n(`for at most {duration}; nodes were down
最多持续{duration}，期间节点停机`,{duration:s}):n(`for {duration}
持续{duration}`,{duration:s});return{id:`outage ${e??""}`,at:N(e),kind:"leader",state:"no_leader",subject:"",detail:a}}var Fa=()=>[{title:n(`Time
时间`),width:Y,cell:({at:e,job:o})=>t(T,{at:e,job:o})},{title:n(`Kind
类型`),width:110,show:"minor",cell:({kind:e})=>_(e)},{title:n(`Event
事件`),width:130,cell:({state:e})=>t(R,{state:e})},{title:n(`Subject
对象`),share:16,cell:({subject:e,job:o})=>o?t(ye,{id:o}):e?t(Je,{names:[e]}):t(ue,{})},{title:n(`Details
详情`),cell:({subject:e,job:o,detail:r})=>t(M,{text:[o&&e,r].filter(Boolean).join(" · "),job:o})},{title:n(`Run
运行`),width:134,show:"minor",cell:({run:e})=>t(U,{id:e})}],Oa="draining,maintenance,standby,faulty,down,left";function Ea(){let e=k("/v1/outages",{on:["leader"],every:1e4}),o=k("/v1/nodes?role=server&per_page=1000",{on:["node"]}),r=k(`/v1/nodes?role=worker&state=${Oa}&per_page=1000`,{on:["node"]}),s=k("/v1/notifications?namespace=*&per_page=1000",{on:["notification"]}),a=[e,o,r,s],i=[..._n.value,...e.data?.items.map(Na)??[],...[o,r].flatMap(({data:c})=>c?.items.map(m=>Cn(m,m.set_status))??[]),...s.data?.items.map(c=>Sn(c))??[]],l=[...new Map(i.map(c=>[c.id,c])).values()].filter(({kind:c})=>!x("kind")||c===x("kind")).sort((c,m)=>m.at-c.at);return t(j,{title:n(`Events
事件`),fill:!0,children:[t(be,{children:[t(Ce,{name:"kind",label:n(`Kind
类型`),all:n(`Any kind
所有类型`),words:["leader","node","notification"]}),t("span",{class:"muted",children:n(`The cluster stores periods without a leader, each node's latest status, and undelivered notifications. Other events appear only if this tab has seen them.
集群保留无主时段、各节点最近设置的状态和未送达的通知，其余为本标签页观察到的事件。`)})]}),t(Z,{of:a.find(({error:c})=>c)??{}}),t(D,{main:!0,label:n(`Events
事件`),columns:Fa(),rows:a.every(({data:c,error:m})=>c??m)?l:void 0,keyOf:({id:c})=>c,empty:n(`There are no events.
没有事件。`)})]})}var $a=250;function mt({dryRun:e}){let o=G(null),[r,s]=L(),[a,i]=L(!0);return le(()=>{let l=o.current?.closest("form");if(!l)return;let[c,m]=[0,0],d=async()=>{let p=m,f=l.checkValidity()?await e(new FormData(l)).catch(g=>t(v,{tone:"warn",children:te(g).message})):n(`Fill in the required fields to see a preview.
填写必填项后显示预览。`);p===m&&(s(f),i(!1))},u=()=>{m++,i(!0),clearTimeout(c),c=setTimeout(()=>{d()},$a)};return d(),l.addEventListener("input",u),()=>{clearTimeout(c),l.removeEventListener("input",u)}},[e]),t("div",{class:"preview",ref:o,"aria-live":"polite","aria-busy":a,children:[t("h3",{children:n(`Preview
预览`)}),r]})}var Mo=["missed","overlap","paused","blackout","calendar","shadow","superseded","restored"],to=10;function ja({job:e}){let o=C(e),r=Object.values(e.excluded??{}).reduce((s,a)=>s+a,0);return t("p",{children:[K(o),": ",t(T,{at:e.first,job:o})," – ",t(T,{at:e.last,job:o})," ",r>0&&n(`Times that the schedule excludes: {n}.
被计划排除的时间：{n} 个。`,{n:r})," ",Vt(e.note??"",o)]})}function Bo(e){let o=s=>e.reduce((a,i)=>a+i[s],0),r=e.flatMap(s=>s.jobs);return t(b,{children:[t("p",{children:[t("strong",{children:n(`{n} run will be queued.|{n} runs will be queued.
将有 {n} 次运行加入队列。`,{n:o("queued")})})," ",o("left_out")>0&&n(`Times left out because they may have run already: {n}.
因可能已运行而略过的时间：{n} 个。`,{n:o("left_out")})]}),r.slice(0,to).map((s,a)=>t(ja,{job:s},a)),r.length>to&&n(`and {n} more
另有 {n} 项`,{n:r.length-to})]})}function Jo({queued:e,jobs:o}){if(e===0)throw new ie(o[0]?.note??n(`Nothing was queued: no time in this period needs a run.
未加入队列：此时间范围内没有需要运行的时间。`))}var _r=({zone:e})=>t(b,{children:[t("div",{class:"columns",children:[t(Lo,{name:"from",label:n(`From
从`),zone:e,required:!0}),t(Lo,{name:"to",label:n(`Until
至`),zone:e,hint:n(`Not included. The default is now.
不含此时间。默认为现在。`)})]}),t(ee,{name:"parallel",type:"number",min:1,placeholder:"1",label:n(`Concurrent runs
并发运行数`),hint:n(`More than 1 requires the overlap policy allow.
大于 1 时，重叠策略须为 allow。`)})]}),Cr=(e,o)=>({from:Ro(e,"from",o),to:Ro(e,"to",o),parallel:V(e,"parallel")});function Sr(e){let o=C(e),r=z(o),s=e.spec?.params??[],a=(l,c)=>{let m=V(l,"times"),d={...Cr(l,r),again:m==="again",failed:m==="failed",dry_run:c};return I("POST",H(o,"/backfill",d),{params:Jn(l,s)})},i=l=>a(l,!1).then(Jo);return{verb:n(`Backfill
回填`),icon:"play",body:t(b,{children:[t("p",{children:n(`Runs the current version once for each scheduled time in a past period, oldest first.
按当前版本，从早到晚为过去一段时间内的每个计划时间运行一次。`)}),t(_r,{zone:r}),t(ge,{name:"times",label:n(`Times to run
要运行的时间`),options:[["",n(`Times that have had no run
尚未运行的时间`)],["failed",n(`Times whose latest run failed
最近一次运行失败的时间`)],["again",n(`All times, even if they have run
所有时间，包括已运行的`)]]}),t(Bn,{params:s}),t(mt,{dryRun:async l=>Bo([await a(l,!0)])})]}),targets:e.schedules.length>0?[{name:K(o),requires:Mt(o),perform:i}]:[]}}var Lr=e=>({verb:n(`Cancel queued runs
取消排队的运行`),icon:"cross",dangerous:!0,body:t("p",{children:n(`All queued times of this job are removed from the queue. Runs that have started continue.
此作业所有排队中的时间将移出队列。已启动的运行不受影响。`)}),targets:[{name:K(e),requires:Mt(e),perform:()=>I("DELETE",H(e,"/backfill"))}]});function oo(e,o,r){let s=e.namespace==="*",a=(i,l)=>{let c=Ge(i,"namespace")??e.namespace,m={...e,...Cr(i,r),namespace:c,reason:V(i,"reason"),dry_run:l};return I("POST",A("/v1/heal",m))};return{verb:n(`Run skipped times
补跑已跳过的计划`),icon:"play",body:t(b,{children:[t("p",{children:n(`Runs the current version once for each time that was skipped, oldest first.
按当前版本，从早到晚为每个被跳过的时间运行一次。`)}),s&&t(ee,{name:"namespace",label:n(`Namespace
命名空间`),defaultValue:jt("*"),hint:n(`* means all namespaces.
* 表示所有命名空间。`)}),t(_r,{zone:r}),t(ge,{name:"reason",label:n(`Reason
原因`),options:[["",n(`Any reason except calendar and restored
除日历排除和从备份恢复外的所有原因`)],...Mo.map(i=>[i,_(i)])]}),t(mt,{dryRun:async i=>Bo([await a(i,!0)])})]}),targets:[{name:o,requires:{to:"operate",namespace:s?void 0:e.namespace},perform:i=>a(i,!1).then(Jo)}]}}function Tr({namespace:e,job:o,reason:r,scheduled_at:s,until:a},i){let l=vt(N(a??s)+1);return I("POST",A("/v1/heal",{namespace:e,job:o,reason:r,from:s,to:l,dry_run:i}))}function no(e){let o=e.filter(s=>s.outcome==="skipped"&&(s.healed??0)<(s.count??1)),r=o.reduce((s,a)=>s+(a.count??1)-(a.healed??0),0);return{verb:n(`Run skipped times
补跑已跳过的计划`),icon:"play",body:t(b,{children:[t("p",{children:n(`Runs the current version once for each time that was skipped, oldest first.
按当前版本，从早到晚为每个被跳过的时间运行一次。`)}),o.length>to?t("p",{children:n(`Up to {n} runs will be queued.
最多 {n} 次运行将加入队列。`,{n:r})}):t(mt,{dryRun:async()=>Bo(await Promise.all(o.map(s=>Tr(s,!0))))})]}),targets:o.map(s=>({name:`${K(C(s))} ${Fe(N(s.scheduled_at),z(C(s)))}`,requires:Mt(C(s)),perform:()=>Tr(s,!1).then(Jo)}))}}function Rr({id:e,job:o}){let{namespace:r,name:s}=je(e),a=`/v1/jobs/${encodeURIComponent(s)}/backfill`,i=oe(a,{namespace:r},{on:["run","audit"],every:5e3}),l=i.rows?.some(m=>m.queued)||i.data?.next_page_token,c=o&&t(b,{children:[t(O,{action:Sr(o)}),o.schedules.length>0&&t(O,{action:oo({namespace:r,job:s},K(e),z(e))}),l&&t(O,{action:Lr(e)})]});return t($,{title:n(`Runs for past times
为过去的时间运行`),actions:c,children:t(xe,{label:n(`Backfills
回填`),list:i,columns:[{title:n(`Due
计划时间`),width:Y,cell:m=>t(T,{at:m.time,job:e})},{title:n(`State
状态`),width:124,cell:m=>t(R,{state:m.queued?"queued":m.result??"started"})},{title:n(`Run
运行`),width:134,cell:m=>t(U,{id:m.run_id})},{title:n(`Trigger
触发方式`),width:100,show:"minor",cell:m=>_(m.trigger)},{title:n(`Details
详情`),cell:m=>t(M,{text:m.blocked??m.by,job:e})}],keyOf:m=>m.time??"",empty:n(`No runs have been requested for past times.
尚未请求为过去的时间运行。`)})})}var Fr=$s(Ar(),1);var Ia=/[\x00-\x08\x0a-\x1f]/g,Nr=e=>e.replace(Ia,o=>String.fromCharCode(9216+o.charCodeAt(0))),Ma=e=>/^ansi-(?:bright-)?(red|green|yellow|blue|magenta|cyan)$/.exec(e??"")?.[1];function qe({text:e}){return e.includes("\x1B[")?t(b,{children:Fr.default.ansiToJson(e,{use_classes:!0,remove_empty:!0}).map(({content:o,fg:r,decorations:s},a)=>t("span",{"data-colour":Ma(r),class:s.includes("bold")?"bold":void 0,children:Nr(o)},a))}):t(b,{children:Nr(e)})}var Ba=e=>e.split(qn).map((o,r)=>r%2?t(U,{id:o},r):o),Ja=/(?<=: )(rota .*?)(?=\. [A-Z]|\.?$)/s;function dt({why:e,job:o}){return t("div",{class:"explanation",children:[Ze.value==="zh"&&e.cause&&t("p",{children:_(e.cause.kind)}),e.lines.map((r,s)=>t("p",{lang:"en",children:r.startsWith("Last output: ")?t(qe,{text:r}):r.split(Ja).map((a,i)=>i%2?t("code",{children:a},i):Ba(Vt(a,o)))},s))]})}var ro=(e,o)=>`${e}@${o??""}`;function za({fire:e}){let o=C(e),r={from:e.scheduled_at,to:vt(N(e.until)+1),version:e.version,schedule:e.schedule,n:1e3},s=k(H(o,"/times",r));return t(W,{of:s,children:({times:a,count:i})=>t(b,{children:[t(D,{label:n(`Due times
计划时间`),columns:[{title:n(`Due times
计划时间`),cell:l=>t(T,{at:l,job:o})}],rows:a,keyOf:String,empty:n(`Nothing matches.
没有匹配项。`)}),i>a.length&&t("p",{class:"muted",children:n(`and {n} more
另有 {n} 项`,{n:i-a.length})})]})})}function Wa({job:e,at:o}){let r={on:["fire","run"],job:e},s=k(H(e,"/why",{at:o}),r),i=k(H(e,"/fires",{from:o,to:vt(N(o)+1),per_page:10}),r).data?.items.find(l=>N(l.scheduled_at)===N(o));return t(b,{children:[t(ae,{rows:[[n(`Job
作业`),t(ye,{id:e})],[n(`Due
计划时间`),t(T,{at:o,job:e})],[n(`Until
至`),i?.until&&t(T,{at:i.until,job:e})],[n(`Run
运行`),i?.run_id&&t(U,{id:i.run_id})],[n(`Healed by
补跑`),i?.healed_by&&t(U,{id:i.healed_by})]]}),t(W,{of:s,children:l=>t(dt,{why:l,job:e})}),i?.until&&t(za,{fire:i}),t("div",{class:"actions",children:i&&t(O,{primary:!0,action:no([i])})})]})}function so(){let[e,o]=x("open").split("@");return!e||!o||!/^\d{4}-/.test(o)||!An(o,0)?null:t(Ie,{title:n(`A due time of {job}
{job} 的一次计划`,{job:K(e)}),wide:!0,onClose:()=>re(F({open:null})),children:t(Wa,{job:e,at:o},x("open"))})}var Or=26,Va=4,qa=["25","50","200"],ao=e=>`${e.due??""} ${e.run_id??""}`,Vo=(e,o,r)=>o.run_id&&o.cells?et(o.run_id,{task:r}):F({open:ro(e,o.due)});function pt({started_at:e,ended_at:o,state:r}){return e&&(o??r==="running")?(N(o)||_e())-N(e):0}function Ha(e){let o=e.flatMap(r=>r.state==="succeeded"?pt(r):[]).sort((r,s)=>r-s);return o[o.length>>1]??0}function Wo(e,o){let{due:r,state:s,reason:a,cause:i,count:l}=o;return[...[Fe(N(r),z(e)),_(s||"undecided"),a&&_(a),l>1&&`×${l}`],pt(o)>0&&pe(pt(o)),i&&Hn(i,e)].filter(Boolean).join(" · ")}function Er({state:e,to:o,label:r,stop:s}){let{tone:a,icon:i}=Ne(e);return t("a",{class:`cell ${a}`,href:o,title:r,"aria-label":r,tabIndex:s?0:-1,"data-state":e,children:t(se,{name:i})})}function Ua({id:e,grid:{tasks:o,columns:r}}){let s=r.toReversed(),a=G(null);Te(()=>a.current?.scrollBy(a.current.scrollWidth,0),[s.length]);let{first:i,last:l}=qt(a,o.length,Or),c=Math.max(1,...s.map(pt)),m=z(e),d=h=>h>0&&t("tr",{"aria-hidden":!0,style:{height:`${h*Or}px`}}),p=(N(s.at(-1)?.due)-N(s[0]?.due))/s.length,[f,g]=p>5*36e5?[5,10]:p>15e3?[11,16]:[11,19],y=(h,w,P)=>{let B=h.state==="skipped",Q=B?Po(h.state,h.reason):h.cells?.[w],ce=`${P}: ${B?Wo(e,h):`${Fe(N(h.due),m)} · ${_(Q??"")}`}`;return t("td",{children:Q&&t(Er,{state:Q,to:Vo(e,h,P),label:ce})},ao(h))};return t("div",{class:"grid",ref:a,tabIndex:0,role:"group","aria-label":n(`History
历史`),children:t("table",{children:[t("thead",{children:[t("tr",{class:"durations",children:[t("th",{scope:"row",children:c>1?pe(c):n(`Duration
耗时`)}),s.map(h=>t("td",{title:Wo(e,h),children:t("span",{class:Ne(h.state).tone,style:{height:`${pt(h)/c*100}%`}})},ao(h)))]}),t("tr",{class:"dues",children:[t("th",{scope:"row",children:n(`Due
计划时间`)}),s.map((h,w)=>t("td",{children:w%Va===0&&t("span",{children:Ae(N(h.due),m).slice(f,g)})},w))]}),t("tr",{class:"outcomes",children:[t("th",{scope:"row",children:n(`Outcome
结果`)}),s.map((h,w)=>t("th",{scope:"col",children:t(Er,{state:Po(h.state,h.reason),to:Vo(e,h),label:Wo(e,h),stop:w===s.length-1})},ao(h)))]})]}),t("tbody",{children:[d(i),o.slice(i,l).map((h,w)=>t("tr",{children:[t("th",{scope:"row",title:h,children:h}),s.map(P=>y(P,i+w,h))]},h)),d(o.length-l)]})]})})}var $r={factor:1.5,by:1e3};function Ga(e,o){let r=s=>{let a=pt(s);return a?t("span",{class:"spaced",children:[t(Se,{from:s.started_at,to:s.ended_at}),o>0&&a>o*$r.factor&&a>o+$r.by&&t("small",{class:"warn-text",children:n(`{n}× usual
平时的 {n} 倍`,{n:Math.round(a/o*10)/10})})]}):t(ue,{})};return[{title:n(`Due
计划时间`),width:Y,cell:s=>t("a",{href:Vo(e,s),children:t(T,{at:s.due,job:e})})},{title:n(`Outcome
结果`),width:200,cell:s=>t("span",{class:"spaced",children:[t(Bt,{state:s.state,reason:s.reason}),s.count>1&&`×${E(s.count)}`]})},{title:n(`Duration
耗时`),width:170,cell:r},{title:n(`Cause
原因`),cell:s=>t(ze,{of:s.state==="failed"||s.state==="cancelled"?{failure:s.cause}:s,job:e})}]}function jr({id:e}){let o=Math.min(fe("runs")||50,1e3),r={on:["run","fire","job"],job:e},s=k(H(e,"/grid",{runs:o}),r),a=k(H(e,"/why"),{...r,every:5e3}).data,i=Ha(s.data?.columns??[]),l=t(b,{children:[i>0&&t("span",{class:"muted",children:n(`Usually takes {duration}
通常耗时 {duration}`,{duration:pe(i)})}),t(Le,{label:n(`Due times
计划时间`),value:String(o),options:qa.map(c=>[c,c]),onChange:c=>re(F({runs:c}))})]});return t(b,{children:[t($,{title:n(`Recent due times
最近的计划时间`),actions:l,children:t(W,{of:s,children:c=>c.columns.length===0?t(X,{children:n(`The job has not been due and has not run yet.
尚未到期，也未运行过。`)}):t(Ua,{id:e,grid:c})})}),!!s.data?.columns.length&&t(D,{label:n(`Due times
计划时间`),columns:Ga(e,i),rows:s.data.columns,keyOf:ao,empty:""}),a&&t($,{title:n(`Current status
当前情况`),children:t(dt,{why:a,job:e})}),t(so,{})]})}var _t={width:176,height:44},io={x:56,y:14},lo=16,Qa=2e4;function qo(e){let o=new Map(e.map(({name:r},s)=>[r,s]));return e.map(({depends_on:r=[]})=>[...new Set(r)].flatMap(s=>o.get(s)??[]))}function Ho(e){let o=e.map(()=>0),r=e.map(i=>i.length),s=e.map(()=>[]);e.forEach((i,l)=>i.forEach(c=>s[c]?.push(l)));let a=r.flatMap((i,l)=>i===0?[l]:[]);for(let i of a)for(let l of s[i]??[])o[l]=Math.max(o[l]??0,(o[i]??0)+1),(r[l]=(r[l]??0)-1)===0&&a.push(l);return o}function Ka(e){for(let r of e)r.y=r.sources.reduce((s,a)=>s+a.y,0)/(r.sources.length||1);e.sort((r,s)=>r.y-s.y);let o=[];e.forEach((r,s)=>{let a={first:s,count:1,top:r.y-r.height/2,height:r.height};for(let i;(i=o.at(-1))&&i.top+i.height>a.top;o.pop()){let l=i.count+a.count,c=(i.top*i.count+(a.top-i.height)*a.count)/l;a={first:i.first,count:l,top:c,height:i.height+a.height}}o.push(a)});for(let r of o){let s=r.top;for(let a of e.slice(r.first,r.first+r.count))a.y=s+a.height/2,s+=a.height}}function Uo(e,o=[]){let r=qo(e),s=Ho(r),a=[],i=[];s.forEach((y,h)=>i[y]=Math.max(i[y]??_t.width,o[h]??0));let l=[lo];for(let y of i)l.push((l.at(-1)??0)+y+io.x);let c=(y,h,w)=>{let P={x:l[y]??0,y:0,width:i[y]??0,height:h,sources:w};return(a[y]??=[]).push(P),P},m=s.map(y=>c(y,_t.height+io.y,[])),d=0,u=r.flatMap((y,h)=>y.map(w=>{let[P=0,B=0]=[s[w],s[h]],Q=[],ce=m.slice(w,w+1);if(d+B-P<=Qa)for(let ne=P+1;ne<B;ne++,d++)Q.push(...ce=[c(ne,io.y,ce)]);return m[h]?.sources.push(...ce),{from:w,to:h,through:Q}}));a.forEach(Ka);let p=a.flat(),f=p.reduce((y,h)=>Math.min(y,h.y-h.height/2),0)-lo;for(let y of p)y.y-=f;let g=p.reduce((y,h)=>Math.max(y,h.y+h.height/2),0)+lo;return{places:m,edges:u,width:(l.at(-1)??0)-io.x+lo,height:g}}var Ir=300,Dr=100,Go=e=>e.replace(/\d+/g,"*");function Mr(e){let o=qo(e),r=Ho(o),s=Math.ceil((r.reduce((c,m)=>Math.max(c,m),0)+1)/Dr),a=e.map(({name:c},m)=>`${r[m]??0} ${Go(c)}`),i=new Set(a).size<=Dr?a:r.map(c=>String(Math.floor(c/s))),l=new Map;return i.forEach((c,m)=>{let d=l.get(c)??{members:[],stems:new Set,before:new Set};l.set(c,d),d.members.push(m),d.stems.add(Go(e[m]?.name??""));for(let u of o[m]??[])i[u]!==c&&d.before.add(i[u]??"")}),[...l].map(([c,{members:m,stems:d,before:u}])=>{let p=e[m[0]??0]?.name??"",f=m.length===1?p:d.size===1?Go(p):`${p}, …`;return{name:c,label:f,members:m,depends_on:[...u]}})}var Ko=["failed","running","cancelled","upstream_failed","pending","waiting","succeeded","skipped"];function Xa(e){let o=Ko.find(r=>e.some(s=>s.state===r));return o?{state:o,detail:`${E(e.filter(r=>r.state===o).length)} / ${E(e.length)}`}:{detail:n(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}}var Ya=48;function Za(e){let o=document.createElement("canvas").getContext("2d");if(!o)return[];let{fontSize:r,fontFamily:s}=getComputedStyle(document.body);return o.font=`600 ${r} ${s}`,e.map(a=>Math.ceil(o.measureText(a).width)+Ya)}function ei(e,o,r){let{x:s,y:a}={x:e.x+e.width,y:e.y},i=`M${s} ${a}`;for(let l of[...o,r]){let c=(s+l.x)/2;i+=`C${c} ${a} ${c} ${l.y} ${l.x} ${l.y}`,[s,a]=[l.x+l.width,l.y],i+=l===r?"m-6 -4l6 4l-6 4":`H${s}`}return i}var ut=400,Qo=600;function ti({layout:e,boxAt:o}){let r=G(null),s=Qn(r),[a,i]=L(0),[l,c]=L(0);Te(()=>{let g=r.current;g?.scrollTo(0,(e.places[0]?.y??0)-g.clientHeight/2)},[e]);let m={x:a-ut,y:l-ut,width:s.width+3*ut,height:s.height+3*ut},d=(g,y)=>y.x+y.width>=m.x&&g.x<=m.x+m.width&&Math.max(g.y,y.y)>=m.y&&Math.min(g.y,y.y)<=m.y+m.height,[u,p]=[[],[]];for(let{from:g,to:y,through:h}of e.edges){let[w,P]=[e.places[g],e.places[y]];if(!w||!P||!d(w,P))continue;let B=d(w,w)&&d(P,P)?u:p;B.length<Qo&&(B===u||B.length<Qo/10||e.edges.length<Qo)&&B.push(ei(w,h,P))}let f=({currentTarget:g})=>{i(g.scrollLeft-g.scrollLeft%ut),c(g.scrollTop-g.scrollTop%ut)};return t("div",{class:"graph",ref:r,tabIndex:0,role:"group","aria-label":n(`Graph
依赖图`),onScroll:f,children:t("div",{style:{width:`${e.width}px`,height:`${e.height}px`},children:[t("svg",{"aria-hidden":!0,width:m.width,height:m.height,viewBox:`${m.x} ${m.y} ${m.width} ${m.height}`,style:{left:`${m.x}px`,top:`${m.y}px`},children:t("path",{d:[...u,...p].join("")})}),e.places.map((g,y)=>{if(!d(g,g))return null;let{name:h,state:w,detail:P,note:B,to:Q,group:ce}=o(y),{tone:ne,icon:Re}=Ne(w??""),ht={left:`${g.x}px`,top:`${g.y-_t.height/2}px`,width:`${g.width}px`,height:`${_t.height}px`};return t("a",{href:Q,class:`vertex ${ne} ${ce?"group":""}`,style:ht,title:B?`${h}: ${B}`:h,"data-state":w,children:[t(se,{name:Re}),t("strong",{children:h}),t("small",{children:[w&&_(w),P].filter(Boolean).join(" · ")})]},y)})]})})}function Br({tasks:e,linkOf:o}){return t(D,{label:n(`Tasks
任务`),tall:!0,columns:[{title:n(`Task
任务`),cell:r=>t("a",{href:o(r),children:r.name})},{title:n(`State
状态`),width:160,cell:({state:r})=>r&&t(R,{state:r})},{title:n(`Depends on
依赖`),cell:({depends_on:r=[]})=>r.slice(0,20).join(", ")+(r.length>20?", …":"")}],rows:e,keyOf:({name:r})=>r,empty:""})}function co({tasks:e,shape:o,linkOf:r}){let s=e.length>Ir,a=x("graph")==="table"?"table":s&&x("graph")!=="all"?"groups":"all",{groups:i,layout:l}=He(()=>{let p=a==="groups"?Mr(e):void 0;return a==="table"?{groups:p,layout:Uo([])}:{groups:p,layout:Uo(p??e,Za(p?.map(({label:f})=>f)??e.map(({name:f})=>f)))}},[o,a]),c=p=>p.members.flatMap(f=>e[f]??[]),m=p=>{let f=i?.[p];if(f&&f.members.length>1)return{name:f.label,...Xa(c(f)),to:F({group:f.name}),group:!0};let g=e[f?.members[0]??p]??{name:""};return{...g,to:r(g),group:!1}},d=i?.find(({name:p})=>p===x("group")),u=[...s?[["groups",n(`Groups
分组`)]]:[],["all",n(`All tasks
全部任务`)],["table",n(`Table
表格`)]];return t("div",{class:"graph-frame",children:[t("div",{class:"card-foot",children:[t("span",{class:"muted",children:n(`{n} task|{n} tasks
{n} 个任务`,{n:e.length})}),t(Le,{label:n(`Graph
依赖图`),value:a,options:u,onChange:p=>re(F({graph:p,group:null}))})]}),a==="table"?t(Br,{tasks:e,linkOf:r}):t(ti,{layout:l,boxAt:m}),d&&t(Br,{tasks:c(d).sort((p,f)=>Ko.indexOf(p.state??"")-Ko.indexOf(f.state??"")),linkOf:r},d.name)]})}function oi({items:e,state:o,running:r,wait_driver:s}){let a=e?e.find(i=>i.wait)?.wait?.kind:o==="running"?s:void 0;if(!(r>0))return a==="job"||a==="run"||a==="wait"?"other_job":a}function Xo(e){let{name:o,depends_on:r,state:s,reason:a,shards:i,done:l,started_at:c,ended_at:m}=e,d=oi(e);if(d)return{name:o,depends_on:r,state:"waiting",detail:_(d),note:e.items?.find(p=>p.wait)?.waiting};if(s==="skipped")return{name:o,depends_on:r,state:s,detail:a,note:a};let u=c&&m?pe(N(m)-N(c)):void 0;return{name:o,depends_on:r,state:s,detail:i>1?`${E(l)} / ${E(i)}`:u}}function Jr({id:e,job:o}){let{namespace:r,name:s}=je(e),a=A("/v1/runs",{namespace:r,job:s,state:"running,succeeded,failed,cancelled",per_page:20}),i=k(o?a:null,{on:["run"],job:e}).data?.items??[],l=x("run")||i[0]?.id,c=k(l?de(l,"",{brief:!0}):null,y=>({on:["run"],run:l,every:y?.state==="running"?700:void 0})),m=c.data,d=m?.tasks?.map(Xo),u=new Map(d?.map(y=>[y.name,y])),p=x("run")&&m?m.version:o?.version,f=p===m?.version?d:o?.spec?.tasks?.map(({name:y="",depends_on:h,driver:w})=>({...u.get(y)??{name:y,detail:w},depends_on:h}));if(!f)return t(X,{children:n(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)});let g=i.length>0&&t(b,{children:[m&&m.version!==o?.version&&t("span",{class:"muted",children:n(`States are from a run of version {version}
状态来自版本 {version} 的运行`,{version:String(m.version)})}),t(U,{id:m?.id}),t("select",{"aria-label":n(`Run
运行`),value:x("run"),onChange:y=>re(F({run:y.currentTarget.value})),children:[t("option",{value:"",children:n(`Latest run
最近一次运行`)}),i.map(y=>t("option",{value:y.id,children:[Fe(N(y.scheduled_at??y.created_at),z(e))," · ",_(y.state)]},y.id))]})]});return t($,{title:n(`Tasks
任务`),actions:g,children:[t(Z,{of:c}),t(co,{tasks:f,shape:`${p??0} ${f.length}`,linkOf:y=>m&&u.has(y.name)?et(m.id,{task:y.name}):ke(e,"source")})]})}function ni({id:e,block:o}){let r={expr:o.cron,tz:o.timezone},[s,a]=e.split("/"),i=A("/v1/cron",{...r,namespace:s,job:a,n:1,lang:Ze.value}),l=k(o.cron?i:null).data?.words,c=u=>u&&t(T,{at:u,job:e}),m=o.blackout?.map(({cron:u,duration:p,from:f,to:g},y)=>t("div",{children:u?n(`{cron} for {duration}
{cron}，持续{duration}`,{cron:u,duration:Oe(p)}):[c(f)," – ",c(g)]},y)),d=o.cron&&t(b,{children:[l," ",t("a",{class:"mono",href:A("/ui/cron",r),children:o.cron})]});return t(ae,{rows:[[n(`Cron
Cron`),d],[n(`Every
间隔`),Oe(o.every)],[n(`First time
首次时间`),o.from],[n(`Only on
仅限日期`),o.only_on&&[o.only_on,o.otherwise&&`otherwise = ${o.otherwise}`].filter(Boolean).join(", ")],[n(`Specific times
单次时间`),o.at?.length],[n(`Time zone
时区`),o.timezone??"UTC"],[n(`Jitter
随机延迟`),Oe(o.jitter)],[n(`Overlap
重叠策略`),o.overlap&&_(o.overlap)],[n(`Start deadline
启动期限`),Oe(o.start_deadline)],[n(`From
从`),c(o.not_before)],[n(`Until
至`),c(o.not_after)],[n(`Blackouts
禁止时段`),m]]})}function ri({id:e,shift:o}){let{kind:r,from:s,to:a,affected:i,times:l,timezone:c}=o,m={from:s,to:a,zone:Co(c),date:kt(Ae(Date.parse(o.at),c).slice(0,10),{month:"long",day:"numeric"})},d=r==="gap"?l.length>0?n(`The clock change skips a scheduled time. The job runs right after the change:
作业的计划时间落在被跳过的时段内，将在其后立即运行：`):n(`The clock change skips a scheduled time, and the job does not run for it.
作业的计划时间落在被跳过的时段内，不会运行。`):n(`A scheduled time occurs twice. The job runs at:
作业的计划时间会出现两次，实际运行于：`);return t("li",{"data-shift":r,children:[t(R,{state:i?"late":"none",children:_(r)}),t("div",{children:[r==="gap"?n(`On {date} the clocks of {zone} go forward from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨快到 {to}。`,m):n(`On {date} the clocks of {zone} go back from {from} to {to}.
{date}，{zone} 的时钟从 {from} 拨回到 {to}。`,m)," ",i?d:n(`No scheduled time is affected.
不影响此作业。`)," ",t("span",{class:"spaced",children:l.map(u=>t(T,{at:u,job:e},u))})]})]})}function Wr(e){let o=a=>e.reduce((i,l)=>i+(l[a]??0),0),[r,s]=[o("excluded"),o("blackout")-o("excluded")];return[n(`due {n} time|due {n} times
计划 {n} 次`,{n:o("count")}),s>0?n(`{n} in a blackout
{n} 次在禁止时段内`,{n:s}):"",r>0?n(`{n} excluded by the calendar
{n} 次被日历排除`,{n:r}):""].filter(Boolean)}var Vr=e=>[kt(e.date,{dateStyle:"full"}),...Wr([e])].join(" · "),zr={ArrowLeft:-1,ArrowRight:1,ArrowUp:-7,ArrowDown:7};function si({calendar:{days:e,changes:o},chosen:r,today:s}){let a=Math.max(...e.map(d=>d.count)),i=Array.from({length:12},(d,u)=>e.filter(({date:p})=>Number(p.slice(5,7))===u+1)),l=Array.from({length:7},(d,u)=>kt(`2024-01-0${u+1}`,{weekday:"narrow"})),c=d=>{let u=r&&d.key in zr?e[e.indexOf(r)+(zr[d.key]??0)]:void 0;u&&(d.preventDefault(),Pe({day:u.date}),d.currentTarget.querySelector(`[value="${u.date}"]`)?.focus())},m=(d,u)=>{let p=o.find(({date:y})=>y===d.date),f=[d.count-d.blackout>a/2?"due most":d.count>d.blackout&&"due",d.blackout>0&&"hatched",p&&"shift"],g=Vr(d)+(p?` · ${_(p.kind)}`:"");return t("button",{value:d.date,class:f.filter(Boolean).join(" "),style:u===0?{gridColumnStart:new Date(d.date).getUTCDay()||7}:void 0,title:g,"aria-label":g,"aria-pressed":d===r,"aria-current":d.date===s?"date":void 0,tabIndex:d===r?0:-1,onClick:()=>Pe({day:d.date}),children:u+1},d.date)};return t("div",{class:"year",onKeyDown:c,children:i.map((d,u)=>t("div",{class:"month",children:[t("h3",{children:d[0]&&kt(d[0].date,{month:"long"})}),l.map((p,f)=>t("small",{"aria-hidden":!0,children:p},f)),d.map(m)]},u))})}function ai({id:e,day:o}){let r=o.times??[];return t("div",{class:"day","aria-live":"polite",children:[t("strong",{children:Vr(o)}),t("span",{class:"spaced",children:[r.map(({time:s,blackout:a,excluded:i})=>t("span",{class:a?"tag hatched":"tag",children:[t(T,{at:s,job:e})," ",a&&_(i?"calendar":"blackout")]},s)),o.count>r.length&&n(`and {n} more
另有 {n} 项`,{n:o.count-r.length})]})]})}function ii({id:e}){let o=Ae($t.value,z(e)).slice(0,10),r=fe("year")||Number(o.slice(0,4)),s=Nn.value==="job"?null:z(),a=k(H(e,"/calendar",{year:r,tz:s}),{on:["job"],job:e,every:36e5}),i=(d,u)=>t("a",{class:"button icon-button",href:F({year:r+d,day:null}),"aria-label":u,title:u,children:t(se,{name:d<0?"left":"right"})}),l=a.data?.days??[],c=l.find(({date:d})=>d===x("day"))??l.find(({date:d})=>d===o)??l[0],m=t(b,{children:[t("span",{class:"muted",children:[Wr(l).join(" · ")," · ",n(`dates in {zone}
按 {zone} 日期`,{zone:Co(a.data?.timezone??"")})]}),i(-1,n(`Previous year
上一年`)),i(1,n(`Next year
下一年`))]});return t($,{title:r,actions:m,children:t(W,{of:a,children:d=>t(b,{children:[c&&t(ai,{id:e,day:c}),t(si,{calendar:d,chosen:c,today:o}),t("ul",{class:"legend card-foot","aria-label":n(`Legend
图例`),children:[t("li",{children:[t("span",{class:"swatch day-due"})," ",_("due")]}),t("li",{children:[t("span",{class:"swatch hatched"})," ",l.some(u=>u.excluded)?n(`excluded by the calendar, or in a blackout
被日历排除，或在禁止时段内`):_("blackout")]}),t("li",{children:[t("span",{class:"swatch shift"})," ",n(`clock change
时钟调整`)]}),t("li",{children:n(`Past days are calculated from the current version. The ledger shows the actual outcomes.
过去的日期按当前版本推算，实际结果请见台账。`)})]}),t("ul",{class:"list shifts",children:d.changes.map(u=>t(ri,{id:e,shift:u},`${u.at} ${u.timezone}`))}),d.notes?.map(u=>t(v,{tone:"info",children:u},u))]})})})}function qr({id:e,job:o}){let r=o?.spec?.schedules??[];return o?r.length===0?t(X,{children:n(`The job has no schedule. It is started manually, by a trigger, or after another job.
没有计划：由手动、触发器或上游作业启动。`)}):t(b,{children:[r.map((s,a)=>t("div",{class:"card padded",children:t(ni,{id:e,block:s})},a)),t(ii,{id:e})]}):t(X,{children:n(`The job was deleted. Roll back to a version to restore it.
作业已删除，可通过回滚恢复。`)})}function Hr({id:e}){let o=x("form")==="json"?"json":"hcl",r=k(H(e,"/source",{version:fe("version")||null,form:o}),{on:["job"],job:e}),s=r.data,a=[["hcl",n(`As applied
应用时的原文`)],["json",n(`What runs
实际生效`)]];return t($,{title:s?[n(`Version {version}
版本 {version}`,{version:String(s.version)}),s.file].filter(Boolean).join(" · "):n(`Source
源码`),actions:t(Le,{label:n(`Source
源码`),value:o,options:a,onChange:i=>re(F({form:i}))}),class:"source",children:t(W,{of:r,children:({text:i,verified:l})=>t(b,{children:[!l&&t(v,{tone:"info",children:n(`This block uses variables, so it cannot be checked against what runs.
此配置块使用了变量，无法与实际生效的内容核对。`)}),t(Xt,{label:n(`Source
源码`),text:i})]})})})}function Ur(e){let o=[],[r,s]=[0,0],a=-1;for(let i of e.split(`
`)){let l=/^@@ -(\d+)(?:,\d+)? \+(\d+)/.exec(i),c=i.slice(1).replace(/\r$/,"");if(l)a>=0&&o.push({changed:!1}),[r,s,a]=[Number(l[1]),Number(l[2]),o.length];else{if(a<0)continue;i.startsWith("-")?o.push({left:{line:r++,text:c},changed:!0}):i.startsWith("+")?(o[a++]??={changed:!0}).right={line:s++,text:c}:i.startsWith(" ")&&(a=o.push({left:{line:r++,text:c},right:{line:s++,text:c},changed:!1}))}}return o}var Yo=2e3;function Gr({side:e,change:o}){return t(b,{children:[t("td",{class:"number",children:e?.line}),t("td",{class:e?o:"absent",children:e?.text})]})}function li({diff:e}){let o=Ur(e.unified);if(o.length+e.changes.length===0)return t(X,{children:n(`These versions are equal.
两个版本相同。`)});let r=({version:s})=>t(b,{children:[t("td",{class:"number"}),t("th",{scope:"col",children:n(`Version {version}
版本 {version}`,{version:String(s)})})]});return t(b,{children:[t("table",{class:"diff","aria-label":n(`Source
源码`),children:[t("thead",{children:t("tr",{children:[r(e.from),r(e.to)]})}),t("tbody",{children:o.slice(0,Yo).map(({left:s,right:a,changed:i},l)=>t("tr",{children:[t(Gr,{side:s,change:i?"removed":""}),t(Gr,{side:a,change:i?"added":""})]},l))})]}),o.length>Yo&&t(X,{children:n(`and {n} more
另有 {n} 项`,{n:o.length-Yo})}),!e.verified&&t(v,{tone:"info",children:n(`A block uses variables, so it cannot be checked against what runs. The attributes below are what runs.
配置块使用了变量，无法与实际生效的内容核对。下列属性为实际生效的内容。`)}),t(It,{changes:e.changes})]})}function ci({id:e,version:o,current:r}){let s=H(e,"/diff",{from:r,to:o}),a=k(s);return a.data&&a.of===s?t(O,{action:Wn(e,o,a.data.changes)}):null}function mi({id:e,versions:o,deleted:r}){let[s=0]=o,a=fe("to")||s,i=fe("from")||(o.find(d=>d<a)??a),l=k(H(e,"/diff",{from:i,to:a})),c=(d,u,p)=>t("select",{name:d,"aria-label":u,value:p,onChange:f=>re(F({from:i,to:a,[d]:f.currentTarget.value})),children:o.map(f=>t("option",{value:f,children:n(`Version {version}
版本 {version}`,{version:String(f)})},f))}),m=t(b,{children:[c("from",n(`From
从`),i),"→",c("to",n(`To
到`),a),[...new Set([i,a])].filter(d=>r||d!==s).map(d=>t(ci,{id:e,version:d,current:s},d))]});return t($,{title:n(`Changes
变更`),actions:m,children:o.length===1?t(X,{children:n(`There is one version so far.
目前只有一个版本。`)}):t(W,{of:l,children:d=>t(li,{diff:d})})})}function di({summary:e,rollback_of:o}){return[o&&n(`rollback to version {version}
回滚到版本 {version}`,{version:String(o)}),e].filter(Boolean).join(": ")}var pi=e=>[{title:n(`Version
版本`),width:160,cell:({version:o,deleted_at:r,deleted_by:s})=>t("span",{class:"spaced",children:[t("a",{href:F({to:o,from:null}),children:n(`Version {version}
版本 {version}`,{version:String(o)})}),r&&t("span",{title:s,children:t(R,{state:"deleted"})})]})},{title:n(`Applied
应用时间`),width:Y,cell:o=>t(T,{at:o.created_at,job:e})},{title:n(`By
操作者`),cell:({by:o})=>o&&t($o,{of:o})},{title:n(`What changed
变更内容`),cell:o=>t(M,{text:di(o),job:e})},{title:n(`File
文件`),show:"minor",width:170,cell:({version:o,file:r})=>t("a",{href:ke(e,"source",{version:o}),title:r,children:r??n(`Source
源码`)})}];function Qr({id:e,job:o}){let r=k(H(e,"/versions"),{on:["job"],job:e});return t(W,{of:r,children:({items:s})=>t(b,{children:[t(D,{label:n(`Versions
版本`),columns:pi(e),rows:s,keyOf:({version:a})=>String(a),isCurrent:({version:a})=>a===(fe("to")||s[0]?.version),empty:""}),t(mi,{id:e,versions:s.map(({version:a})=>a),deleted:!o})]})})}J(["Backfills","回填"],["Graph","依赖图"],["History","历史"],["Schedule","计划"],["Source","源码"],["Versions","版本"]);var Kr=[{name:"history",title:"History",View:jr},{name:"graph",title:"Graph",View:Jr},{name:"schedule",title:"Schedule",View:qr},{name:"backfills",title:"Backfills",View:Rr},{name:"versions",title:"Versions",View:Qr},{name:"source",title:"Source",View:Hr}];function ui({id:e,job:o}){let r=i=>i&&t("span",{class:"spaced",children:i.map(l=>t(Wt,{id:`${o.namespace}/${l}`},l))}),s=!o.paused&&!o.shadow&&o.next&&t(b,{children:[t(T,{at:o.next,job:e})," · ",t(rt,{at:o.next,job:e})]}),a=o.paused&&t(b,{children:[t(T,{at:o.paused_at,job:e})," ",o.paused_by]});return t(ae,{rows:[[n(`Schedule
计划`),(o.schedules.length>0||!(o.after??o.triggers))&&t(Gn,{job:o})],[n(`Triggers
触发器`),o.triggers?.map(Un).join(" · ")],[n(`Next
下次触发`),s],[n(`Delayed run
延迟运行`),o.next_delayed&&t("a",{href:et(o.next_delayed.id),children:t(T,{at:o.next_delayed.not_before,job:e})})],[n(`Paused
暂停于`),a],[n(`Shadow mode
影子模式`),o.shadow&&n(`Scheduled times are recorded, but no run starts.
只记录计划时间，不启动运行。`)],[n(`Last success
上次成功`),t(T,{at:o.stats?.last_success_at,job:e})],[n(`Version
版本`),o.version],[hi(o.after_when),r(o.after)],[n(`Followed by
下游作业`),r(o.followed_by)],[n(`Labels
标签`),o.labels&&t(ot,{of:o.labels,to:i=>A("/ui/jobs",{label:i})})]]})}function fi({id:e,tab:o}){let r=k(H(e),{on:["job","run","fire"],job:e}),s=k(r.error?.status===404?H(e,"/versions"):null).data,a=Kr.find(({name:p})=>p===o);if(!a)return t(Fn,{});let i=r.data,l=i?[i]:[],{namespace:c,name:m}=je(e),d=i&&t(b,{children:[t(O,{primary:!0,action:zn(l),shortcut:"r"}),t(O,{action:i.paused?Dn(l):jn(l)}),t(O,{action:In(l)}),t("a",{class:"button",href:A("/ui/apply",{job:e}),children:[t(se,{name:"edit"}),n(`Edit
编辑`)]}),t(O,{action:Mn(l)})]}),u=i?t(Xn,{job:i}):s&&t(R,{state:"deleted"});return t(j,{title:`${K(e)} · ${n(a.title)}`,heading:t(st,{id:e}),aside:u,actions:d,zone:z(e),children:[!s&&t(Z,{of:r}),s&&t(v,{tone:"warn",children:[n(`This job has been deleted. Only its history is kept.
此作业已删除，仅保留其历史记录。`)," ",t("a",{href:ke(e,"versions"),children:n(`Restore a version
恢复某个版本`)})]}),i?.description&&t("p",{class:"description",children:i.description}),i&&t(ui,{id:e,job:i}),i??s?t(b,{children:[t("nav",{class:"tabs","aria-label":n(`Views of the job
作业视图`),children:[Kr.map(p=>t("a",{href:ke(e,p.name),"aria-current":p===a?"page":void 0,children:n(p.title)},p.name)),t("a",{class:"away",href:A("/ui/timeline",{ns:c,job:m}),children:n(`Timeline
时间线`)}),t("a",{href:vn(e),children:n(`Ledger
台账`)})]}),t(a.View,{id:e,job:i})]}):!r.error&&t(he,{})]})}function hi(e){return e==="any"?n(`Runs after any of
上游作业（任一）`):e==="same_day"?n(`Runs for each day after
上游作业（同一天）`):n(`Runs after
上游作业`)}function gi(e){let o=typeof e=="string"&&/^(\s*[=+\-@＝＋－＠]|[\t\r\n])/.test(e)?`'${e}`:String(e??"");return/[",;\t\r\n]/.test(o)?`"${o.replaceAll('"','""')}"`:o}function Xr(e){return`\uFEFF${e.map(o=>`${o.map(gi).join()}\r
`).join("")}`}var bi=1e5,Yr=["scheduled_at","until","count","namespace","job","version","outcome","reason","result","started_at","ended_at","run_id"],yi=e=>[...Yr.map(o=>({count:1,...e})[o]),(e.failure??e.cause)?.text];async function wi(e){let o=[],r;do{let a=await Tn(A("/v1/fires",{...e,per_page:1e4,page_token:r}));o.push(...a.items.map(yi)),r=a.next_page_token}while(r&&o.length<bi);let s=document.createElement("a");s.href=URL.createObjectURL(new Blob([Xr([[...Yr,"cause"],...o])],{type:"text/csv"})),s.download=r?`ledger-newest-${o.length}.csv`:"ledger.csv",s.click(),URL.revokeObjectURL(s.href),r&&nt(n(`The file contains the newest {n} rows. Choose a shorter period to export the others.
文件包含最新的 {n} 行。其余请缩短时间范围后导出。`,{n:o.length}))}function Zr({filter:e}){let[o,r]=L(!1);return t("button",{onClick:()=>{o||(r(!0),wi(e).catch(a=>nt(te(a).message)).finally(()=>r(!1)))},"aria-disabled":o,children:[t(se,{name:"download"}),o?n(`Loading…
加载中…`):"CSV"]})}var mo=e=>ro(C(e),e.scheduled_at);function vi({outcome:e,result:o,scheduled_at:r,started_at:s}){return!e&&N(r)>_e()?"committed":o??(e==="ran"&&s?"running":e)}function ki({fire:e}){return t("span",{class:"spaced",children:[t(Bt,{state:vi(e),reason:e.reason}),e.count!==void 0&&e.count>1&&t("a",{href:F({open:mo(e)}),children:["×",E(e.count)]}),!!e.healed&&t(R,{state:"healed"})]})}var xi=()=>[{title:n(`Due
计划时间`),width:Y,cell:e=>t("a",{href:F({open:mo(e)}),children:t(T,{at:e.scheduled_at,job:C(e)})})},{title:n(`Job
作业`),share:20,cell:e=>t(ye,{id:C(e)})},{title:n(`Outcome
结果`),width:250,cell:e=>t(ki,{fire:e})},{title:n(`Cause
原因`),cell:e=>t(ze,{of:e,job:C(e)})},{title:n(`Duration
耗时`),width:90,show:"wide",cell:e=>t(Se,{from:e.started_at,to:e.ended_at})},{title:n(`Run
运行`),width:134,show:"minor",cell:e=>t(U,{id:e.run_id??e.healed_by})}],Ti=["succeeded","failed","skipped","cancelled","ran","undecided"],_i=[...Mo,"lost"];function Ci(){let{job:e,q:o,label:r}=Be();return[x("ns").trim(),e,o&&`*${o}*`,...r].filter(Boolean).join(" ")||n(`All jobs
所有作业`)}function Si(){let e={...Be(),...Object.fromEntries(["outcome","reason","from","to"].map(a=>[a,x(a)]))},o=oe("/v1/fires",e,{on:["fire","run"]}),r=Ke(o,mo),s=t(b,{children:[t(Ue,{selection:r,actions:[no(r.rows)]}),r.rows.length===0&&t(O,{action:oo(Be(),Ci(),z())}),t(Zr,{filter:e})]});return t(j,{title:n(`Ledger
台账`),fill:!0,actions:s,children:[t(be,{children:[t(Jt,{}),t(Ce,{name:"outcome",label:n(`Outcome
结果`),all:n(`Any outcome
所有结果`),words:Ti}),t(Ce,{name:"reason",label:n(`Reason
原因`),all:n(`Any reason
所有原因`),words:_i}),t(zt,{})]}),t(Z,{of:o}),t(D,{main:!0,label:n(`Ledger
台账`),columns:xi(),rows:o.rows,outdated:o.outdated,keyOf:mo,onRange:o.onRange,selection:r,empty:!o.error&&n(`No due time matches the filter.
没有符合条件的记录。`)}),t(it,{list:o}),t(so,{})]})}var Zo=["draining","maintenance","standby"],es=(e,o)=>e.map(({name:r})=>({name:r,requires:{to:"administer"},perform:s=>I("PUT",wt(r,"/status"),o(s))})),Ct=(e,o=1/0)=>({verb:n(`Drain
排空`),icon:"pause",dangerous:!0,body:t(b,{children:[t("p",{children:n(`The node gets no new tasks. Tasks that have not started move to other nodes.
节点不再接收新任务，尚未启动的任务将转移到其他节点。`)}),e.filter(r=>r.status==="ready"&&!r.no_jobs).length>=o&&t(v,{tone:"warn",children:n(`No node would be left to run tasks, so no job could start.
将没有节点可接收任务，任何作业都无法启动。`)}),t(ee,{name:"deadline",label:n(`Deadline
截止期限`),placeholder:"30m",hint:n(`Tasks that are still running after this time are stopped and restarted on other nodes. Leave empty to let them finish.
届时仍在运行的任务将被终止并在其他节点启动。留空则等待其结束。`)}),t(Me,{name:"force",label:n(`Stop running tasks immediately
立即终止运行中的任务`)}),t(ge,{name:"status",label:n(`Node status
显示状态`),options:Zo.map(r=>[r,_(r)])})]}),targets:es(e.filter(r=>r.status!=="left"),r=>({status:Zo.find(s=>s===V(r,"status")),deadline:Ge(r,"deadline"),force:r.has("force")}))}),St=e=>({verb:n(`Return to service
重新启用`),icon:"play",body:t("p",{children:n(`The node gets new tasks again.
节点将重新接收任务。`)}),targets:es(e.filter(o=>[...Zo,"faulty"].includes(o.set_status)),()=>({status:"ready"}))});J(["manual","手动"]);function en({run:e}){return e.delayed_until?t(R,{state:"delayed"}):t(R,{state:e.state==="pending"&&N(e.scheduled_at)>_e()?"committed":e.state})}var tn=()=>[{title:n(`Run
运行`),width:134,cell:e=>t(U,{id:e.id})},{title:n(`Job
作业`),share:20,cell:e=>t(ye,{id:C(e)})},{title:n(`State
状态`),width:124,cell:e=>t(en,{run:e})},{title:n(`Due
计划时间`),width:Y,cell:e=>t(T,{at:e.for??e.scheduled_at??(e.trigger==="delayed"?e.not_before:e.created_at),job:C(e)})},{title:n(`Duration
耗时`),width:90,show:"minor",cell:e=>t(Se,{from:e.started_at,to:e.ended_at})},{title:n(`Trigger
触发方式`),width:100,show:"wide",cell:e=>_(e.trigger)},{title:n(`Nodes
节点`),width:140,show:"wide",cell:e=>t(Je,{names:e.nodes})},{title:n(`Cause
原因`),show:"minor",cell:e=>t(ze,{of:e,job:C(e)})}];function Li(){let e={...Be(),...Object.fromEntries(["state","trigger","node","from","to"].map(s=>[s,x(s)]))},o=oe("/v1/runs",e,{on:["run"]}),r=Ke(o,s=>s.id);return t(j,{title:n(`Runs
运行`),fill:!0,actions:t(Ue,{selection:r,actions:[Ut(r.rows),Gt(r.rows)]}),children:[t(be,{children:[t(Jt,{}),t(Vn,{name:"node",label:n(`Node
节点`)}),t(Ce,{name:"state",label:n(`State
状态`),all:n(`Any state
所有状态`),words:["pending","running","succeeded","failed","cancelled"]}),t(Ce,{name:"trigger",label:n(`Trigger
触发方式`),all:n(`Any trigger
所有触发方式`),words:["schedule","manual","after","notify","boot","path","call","job","delayed","heal","backfill"]}),t(zt,{})]}),t(Z,{of:o}),t(D,{main:!0,label:n(`Runs
运行`),columns:tn(),rows:o.rows,outdated:o.outdated,keyOf:s=>s.id,onRange:o.onRange,selection:r,empty:!o.error&&n(`No run matches the filter.
没有符合条件的运行。`)}),t(it,{list:o})]})}var Ri=e=>[2,10,50].filter(o=>e>=o).length;function ts(){let e=k("/v1/nodes/rtt",{on:["node"],every:1e4});return t($,{title:n(`Round trips, in milliseconds
往返时延（毫秒）`),children:t(W,{of:e,children:({nodes:o,rtt_ms:r,regions:s})=>t("div",{class:"round-trips",tabIndex:0,role:"group","aria-label":n(`Round trips, in milliseconds
往返时延（毫秒）`),children:[t("table",{children:[t("thead",{children:t("tr",{children:[t("td",{}),o.map(a=>t("th",{scope:"col",children:a},a))]})}),t("tbody",{children:o.map((a,i)=>t("tr",{children:[t("th",{scope:"row",children:a}),r[i]?.map((l,c)=>t("td",{class:"ticking","data-shade":l===null||i===c?void 0:Ri(l),children:i===c?"":l?.toFixed(l<10?1:0)??"?"},c))]},a))})]}),t("p",{class:"spaced",children:s.map(({regions:a,rtt_ms:i})=>t("span",{class:"tag ticking",children:[a.join(" ↔ ")," ",i.toFixed(1)]},a.join()))})]})})})}var os=["region","label","version"],rs=e=>({region:n(`Region
区域`),label:n(`Label
标签`),version:n(`Version
版本`)})[e];function Pi({by:e,name:o}){return o?e==="version"?t("span",{title:o,children:o}):t("a",{class:"name",href:xt({region:null,label:null,[e]:o}),title:o,children:o}):t(ue,{})}function ns({by:e,name:o,states:r,n:s}){if(s===0)return t(b,{children:"0"});let a=t(R,{state:r.at(-1)??"",children:E(s)});return e==="version"||!o?a:t("a",{href:xt({q:null,region:null,label:null,[e]:o,state:r.join()}),children:a})}var Ai=e=>[{title:rs(e),cell:({name:o})=>t(Pi,{by:e,name:o})},{title:n(`Ready
就绪`),width:130,cell:({ready:o,nodes:r})=>`${E(o)} / ${E(r)}`},{title:n(`Unreachable
失联`),width:120,cell:({name:o,unreachable:r})=>t(ns,{by:e,name:o,states:["suspect","down"],n:r})},{title:n(`Faulty
故障`),width:100,show:"minor",cell:({name:o,faulty:r})=>t(ns,{by:e,name:o,states:["faulty"],n:r})},{title:n(`Out of service
已停用`),width:110,show:"minor",cell:o=>E(o.out_of_use)},{title:n(`Running
运行中`),width:90,show:"minor",cell:({running:o})=>E(o)},{title:n(`Load
负载`),width:240,cell:({load:o,capacity:r})=>t(we,{used:o,limit:r})}];function ss({summary:e}){let o=os.find(i=>i===x("by"))??"region",r=n(`Workers: {ready} of {n} ready
工作节点：共 {n} 个，{ready} 个就绪`,{ready:e.workers.ready,n:e.workers.nodes}),s=os.map(i=>[i,rs(i)]),a=e[`${o}s`];return t($,{title:r,class:"worker-totals",actions:t(Le,{label:n(`Group by
分组方式`),value:o,options:s,onChange:i=>Pe({by:i})}),children:[t(D,{label:r,columns:Ai(o),rows:a,keyOf:({name:i})=>i,empty:n(`None yet.
暂无。`)}),e.truncated&&a.length>=100&&t(v,{tone:"info",children:n(`Only the 100 largest groups are shown.
仅显示最大的 100 个分组。`)})]})}J(["leader","主节点"],["worker","工作节点"]);var uo={on:["node","leader"],every:1e3},fo=(e={})=>k(A("/v1/nodes/summary",e),{on:["node"],every:3e3}),ho=e=>e&&e.servers.ready_for_jobs+e.workers.ready_for_jobs,po=e=>e.worker?n(`worker
工作节点`):e.leader?n(`leader
主节点`):e.voter?n(`voter
投票者`):n(`non-voter
无投票权`),on=({region:e,zone:o})=>[e,o].filter(Boolean).join(" / ");function nn({node:e}){if(!e.lease_until)return t(ue,{});let o=N(e.lease_until)-_e();return o>0?t("span",{class:"ticking",children:pe(o)}):t(R,{state:"down",children:n(`expired
已过期`)})}function rn({node:e}){let o=Pn(e.clock_offset??"");return Number.isNaN(o)?t(ue,{}):t("span",{class:"ticking",children:(o<=-.5?"−":"+")+pe(o)})}var sn=({node:e})=>e.no_jobs?t(b,{children:n(`no jobs
不运行作业`)}):t(we,{used:e.load,limit:e.capacity});function as({total:e=0,available:o=0}){return e?t(we,{used:e-o,limit:e,text:`${Math.round((1-o/e)*100)}%`}):t(ue,{})}function an({node:{name:e,fault:o,set_status:r,measured:s}}){return!o||r!=="faulty"&&!s?.probe?.error?null:t(v,{tone:"bad",children:n(`Tasks fail to start on node {node}: {why}
节点 {node} 无法启动任务：{why}`,{node:e,why:o.reason})})}var is=()=>[{title:n(`Node
节点`),cell:({name:e})=>t("a",{class:"name",href:wn(e),title:e,children:e})},{title:n(`Status
状态`),width:130,cell:e=>t(R,{state:e.status})},{title:n(`Role
角色`),width:84,cell:e=>e.leader?t("strong",{children:po(e)}):po(e)},{title:n(`Load
负载`),width:180,cell:e=>t(sn,{node:e})},{title:n(`Running
运行中`),width:80,show:"minor",cell:e=>E(e.running)},{title:n(`Memory
内存`),width:150,show:"wide",cell:({measured:e})=>t(as,{total:e?.memory_total,available:e?.memory_available})},{title:n(`Disk
磁盘`),width:150,show:"wide",cell:({measured:e})=>t(as,{total:e?.disk_total,available:e?.disk_available})},{title:n(`Lease
租约`),width:116,show:"minor",cell:e=>t(nn,{node:e})},{title:n(`Clock
时钟偏差`),width:90,show:"wide",cell:e=>t(rn,{node:e})},{title:n(`Region
区域`),show:"minor",cell:e=>on(e)||t(ue,{})},{title:n(`Version
版本`),show:"minor",cell:({version:e})=>t("span",{title:e,children:e})}],Ni=100,Fi=["ready","suspect,down","faulty","draining","maintenance","standby","left"];function Oi({summary:e}){let{q:o,label:r}=Be(),s={q:o,label:r,region:x("region").trim(),state:x("state")},a=fo(s).data?.workers,i=A("/v1/nodes",{role:"worker",...s,page_token:x("page"),per_page:Ni}),l=k(i,uo),c=Ke(l,({name:u})=>u),m=l.data?.next_page_token,d=l.data?.items.length??0;return t($,{title:n(`Workers
工作节点`),class:"workers",actions:t(Ue,{selection:c,actions:[Ct(c.rows,ho(e)),St(c.rows)]}),children:[t(be,{children:[t(Ee,{name:"q",label:n(`Filter by name
按名称筛选`),main:!0}),t(Ee,{name:"region",label:n(`Region
区域`)}),t(Ee,{name:"label",label:n(`Label: key=value
标签：键=值`)}),t(Ce,{name:"state",label:n(`Status
状态`),all:n(`Any state
所有状态`),words:Fi})]}),t(Z,{of:l}),t(D,{label:n(`Workers
工作节点`),columns:is().filter(({title:u})=>u!==n(`Role
角色`)),rows:l.data?.items??(l.error&&[]),outdated:l.of!==i,keyOf:({name:u})=>u,selection:c,empty:n(`No worker matches.
没有符合条件的工作节点。`)},i),t("div",{class:"pager",children:[d>0&&a&&t("span",{children:n(`Showing {shown} of {n} worker|Showing {shown} of {n} workers
显示 {shown} 个，共 {n} 个工作节点`,{shown:d,n:a.nodes+a.left})}),m&&t("a",{href:F({page:m}),children:n(`Next page
下一页`)}),x("page")&&t("a",{href:F({page:null}),children:n(`First page
第一页`)})]})]})}function Ei(){let e=k("/v1/nodes?role=server&per_page=1000",uo),o=fo().data,r=Ke(e,({name:s})=>s);return t(j,{title:n(`Nodes
节点`),actions:t(Ue,{selection:r,actions:[Ct(r.rows,ho(o)),St(r.rows)]}),children:[t(Z,{of:e}),e.data?.items.map(s=>t(an,{node:s},s.id)),t(D,{label:n(`Nodes
节点`),columns:is(),rows:e.data?.items??(e.error&&[]),keyOf:({name:s})=>s,selection:r,empty:""}),o&&o.workers.nodes+o.workers.left>0&&t(b,{children:[t(ss,{summary:o}),t(Oi,{summary:o})]}),t(ts,{})]})}function ls({total:e,available:o}){return t(we,{used:e-o,limit:e,text:`${Tt(e-o)} / ${Tt(e)}`})}var ln=(e=[])=>e.length>0&&e.map(o=>t("div",{children:o},o)),cs=({job:e,task:o,node:r,error:s})=>`${e}/${o} · ${s??r}`;function $i({node:{name:e,fault:o,measured:r,quarantined:s}}){let a=k(s?wt(e,"/details"):null,{on:["node","run"]}).data,i=r?.probe;return!o&&!s?null:t("div",{class:"card padded",children:t(ae,{rows:[[n(`Failed starts
失败的启动`),ln([...new Set(o?.failed.map(cs))])],[n(`Successful starts on other nodes
其他节点上成功的启动`),ln([...new Set(o?.worked?.map(cs))])],[n(`Latest probe
最近一次探测`),o&&i?.fault===o.index&&(i.error??_("succeeded"))],[n(`Quarantined tasks
已隔离的任务`),ln(a?.quarantined.map(({job:l,task:c,reason:m})=>`${l}/${c} · ${m}`))]]})})}function ji({node:e}){let o=e.measured,r=e.status_set_at&&t(b,{children:[_(e.set_status)," · ",t(T,{at:e.status_set_at})," ",e.status_set_by]});return t(b,{children:[t("div",{class:"card padded",children:t(ae,{rows:[[n(`Load
负载`),t(sn,{node:e})],[n(`Processors
处理器`),o&&t(we,{used:o.average,limit:o.cores,text:`${o.average.toFixed(2)} / ${o.cores}`})],[n(`Memory
内存`),o&&t(ls,{total:o.memory_total,available:o.memory_available})],[n(`Disk
磁盘`),o&&t(ls,{total:o.disk_total,available:o.disk_available})]]})}),t(ae,{rows:[[n(`Role
角色`),po(e)],[n(`Status
状态`),r],[n(`Deadline
截止期限`),e.evict_at&&t(T,{at:e.evict_at})],[n(`Last contact
最近联系`),t(rt,{at:e.last_contact})],[n(`Lease
租约`),t(nn,{node:e})],[n(`Clock
时钟偏差`),t(rn,{node:e})],[n(`Log index
日志索引`),!e.worker&&e.applied_index&&t("span",{class:"ticking",children:E(e.applied_index)})],[n(`Address
地址`),e.http],[n(`Join token
加入令牌`),e.enrollment?.token],[n(`Namespaces
命名空间`),e.enrollment?.namespaces.join(", ")],[n(`Region
区域`),on(e)],[n(`Version
版本`),[e.version,e.os,e.arch].filter(Boolean).join(" · ")],[n(`Joined
加入时间`),t(T,{at:e.joined_at})],[n(`Labels
标签`),e.labels&&t(ot,{of:e.labels})]]}),o?.disk_nearly_full&&t(v,{tone:"warn",children:o.output_cut?n(`The disk is full: output of jobs is not stored.
磁盘已满，作业输出不再保存。`):n(`The disk is nearly full.
磁盘即将写满。`)}),o?.backup_error&&t(v,{tone:"warn",children:n(`The node's last backup failed: {why}
最近一次备份失败：{why}`,{why:o.backup_error})})]})}function Di({node:e}){let o=k(A("/v1/runs",{namespace:"*",node:e,per_page:50}),{on:["run"]});return t($,{title:n(`Latest runs
最近的运行`),actions:t("a",{href:A("/ui/runs",{node:e}),children:n(`All
全部`)}),children:t(W,{of:o,children:({items:r})=>t(D,{label:n(`Latest runs
最近的运行`),columns:tn(),rows:r,keyOf:({id:s})=>s,empty:n(`None yet.
暂无。`)})})})}function Ii({name:e}){let o=k(wt(e,"/details"),uo),r=fo().data,s=o.data?.node,a=o.error?.status===404?{data:{}}:o,i=s?[s]:[],l=t(b,{children:[t(O,{primary:!0,action:St(i)}),t(O,{action:Ct(i,ho(r))})]});return t(j,{title:s?.name??e,aside:s&&t(b,{children:[t(R,{state:s.status}),t(Kn,{silence:s.silence})]}),actions:l,children:t(W,{of:a,children:()=>s?t(b,{children:[t(an,{node:s}),t($i,{node:s}),t(ji,{node:s}),t(nr,{node:s.name}),t(Di,{node:s.name})]}):t(v,{tone:"bad",children:n(`There is no node {node}.
节点 {node} 不存在。`,{node:e})})})})}var Mi=()=>[{title:n(`Pool
资源池`),cell:({name:e})=>t("strong",{title:e,children:e})},{title:n(`In use
已使用`),cell:({used:e,limit:o})=>t(we,{used:e,limit:o})},{title:n(`Free
空闲`),width:110,show:"minor",cell:({used:e,limit:o})=>E(Math.max(o-e,0))},{title:n(`Jobs
作业`),width:110,cell:({jobs:e})=>E(e)}];function Bi(){let e=k("/v1/pools?per_page=1000",{on:["pool"]});return t(j,{title:n(`Pools
资源池`),fill:!0,children:[t("p",{class:"description",children:n(`A pool limits how many of the tasks that use it run at the same time, across all jobs and nodes.
资源池限制使用它的任务的并发量，不区分作业和节点。`)}),t(Z,{of:e}),t(D,{main:!0,label:n(`Pools
资源池`),columns:Mi(),rows:e.data?.items??(e.error&&[]),keyOf:({name:o})=>o,empty:!e.error&&n(`There are no pools. Define one with a pool block in a job file.
还没有资源池。可在作业文件中用 pool 块创建。`)})]})}function Ji({outcome:e,signal:o,exit_code:r,error:s="",note:a,late_result:i,idle_timeout:l}){let c=l&&n(`stopped because it printed nothing for {duration} (idle_timeout)
因 {duration} 内没有任何输出而被停止（idle_timeout）`,{duration:l}),d=(e==="failed"||e==="not_yet"||e==="skipped")&&!s?o?`killed by ${o}`:`exit code ${r}`:s,u=i&&!i.counted?`its node reported later: ${i.outcome??""}`:"";return[c,d,u,a].filter(Boolean).join("; ")}var zi=e=>!!(e.node||e.started_at);function Wi(e,o){let r=e.shards>1||o.name?`${e.name}/${o.name??o.shard}`:e.name,s=o.wait?"waiting":o.state,i=[...o.past??[],...zi(o.attempt)?[o.attempt]:[]].map(c=>{let d=!c.node&&c.outcome==="succeeded"?o.reason:c.outcome?Ji(c):o.waiting;return{key:`${e.name} ${o.shard} ${c.number}`,name:r,task:e,shard:o,attempt:c,state:c.outcome??s,why:d?.length?d:c.placed??""}});return i.at(-1)?.state===s||o.state!=="pending"&&o.state!=="skipped"&&i.length>0?i:[...i,{key:`${e.name} ${o.shard}`,name:r,task:e,shard:o,state:s,why:o.waiting??o.reason??""}]}function ms({tasks:e=[]}){return e.flatMap(o=>{let r=(o.left_out??[]).map(i=>{let l=`${o.name}/${i}`;return{key:l,name:l,task:o,state:"skipped",why:"no shard: the node was unreachable or faulty when the task started"}}),s={key:o.name,name:o.name,task:o,state:o.state,why:o.reason??""};if(!o.items?.length)return[s];let a=o.state==="skipped"&&!o.skipped;return[...o.items.flatMap(i=>Wi(o,i)),...r,...a?[s]:[]]})}var ft=({attempt:e})=>!!(e?.started_at&&e.node);function cn(e){let o=e.filter(ft),r=o.find(({shard:s})=>s?.state==="failed")?.shard;return o.findLast(({shard:s})=>s===r)??o.find(({state:s})=>s==="running")??o.at(-1)}function ds(e,o,r="",s=""){let a=e.filter(i=>i.task.name===o&&(r===""||i.shard?.shard===Number(r)));return s!==""?a.find(i=>i.attempt?.number===Number(s)):(r===""?cn(a):a.findLast(ft))??a.at(-1)}var Vi=/[^\r]{1,1000}/gu;function ps(e){return e.streams.map(o=>({...o,lines:e.lines.filter(({stream:r})=>r===o.stream)}))}function qi(e){let o=[],r,s=({stream:a,offset:i,time:l,text:c})=>{let m=Math.max(Date.parse(l??"")||0,o.at(-1)?.time??0),d=c.replace(/\r?\n$/,"");(d.length<=1e3&&!d.includes("\r")?[d]:d.match(Vi)??[""]).forEach((p,f)=>o.push({stream:a,offset:i,piece:f,time:m,text:p}))};for(let a of e.flatMap(i=>i.lines))r=r?{...r,text:r.text+a.text}:a,a.text.endsWith(`
`)&&(s(r),r=void 0);return r&&s(r),o}function Hi(e,{offset:o,first:r,next:s,size:a},i){let l=!i.at(-1)?.lines.at(-1)?.text.endsWith(`
`),c=o>r&&e[1]?.piece===0?1:0,m=s<a&&l&&e.at(-1)?.piece===0?e.length-1:e.length;return c<m?e.slice(c,m):e}var go=class{streams=new Map;sizes=new Map;rows=[];endsFirst={};reset(o){this.streams.clear(),this.sizes.clear(),this.append(o)}append(o){let r=this.streams.size===0;for(let s of ps(o)){let a=this.streams.get(s.stream)??[],i=a.at(-1)?.next===s.offset;this.sizes.set(s.stream,s.size),!(i&&s.lines.length===0)&&(this.streams.set(s.stream,us(i?[...a,s]:[s],"oldest")),r=!0)}r&&this.merge()}prepend(o,r){let s=this.streams.get(o)??[],a=r.flatMap(ps),[i]=s;i&&a.at(-1)?.next===i.offset?this.streams.set(o,us([...a,...s],"newest")):i&&(i.first=i.offset),this.merge()}merge(){let o=this.ranges.map(d=>{let u=this.streams.get(d.stream)??[];return{...d,rows:Hi(qi(u),d,u)}}),r=o.filter(({offset:d,first:u})=>d>u).map(({stream:d,rows:u})=>({stream:d,time:u[0]?.time??0})),s=o.filter(({next:d,size:u})=>d<u).map(({stream:d,rows:u})=>({stream:d,time:u.at(-1)?.time??1/0})),[a]=r.sort((d,u)=>u.time-d.time),[i]=s.sort((d,u)=>d.time-u.time);this.endsFirst={above:a?.stream,below:i?.stream};let[l,c]=[a?.time??0,i?.time??1/0],m=({time:d})=>l>c||d>=l&&d<=c;this.rows=o.flatMap(({rows:d})=>d.filter(m)).sort((d,u)=>d.time-u.time)}get ranges(){return[...this.streams].map(([o,r])=>({stream:o,offset:r[0]?.offset??0,next:r.at(-1)?.next??0,first:r.reduce((s,a)=>Math.max(s,a.first),0),size:this.sizes.get(o)??0}))}get extent(){let o=r=>this.ranges.reduce((s,a)=>s+Math.max(r(a),0),0);return{before:o(r=>r.offset-r.first),behind:o(r=>r.size-r.next),size:o(r=>r.size)}}};function us(e,o){let r=()=>(e.at(-1)?.next??0)-(e[0]?.offset??0),s=()=>e.reduce((a,i)=>a+i.lines.length,0);for(;e.length>1&&(r()>1048576||s()>2e4);)e.splice(o==="oldest"?0:-1,1);return e}var Ui=32768,mn=65536,Gi=8192,Qi=4*mn,Lt=({run:e,...o},r={})=>de(e,"/logs",{...o,...r}),bo=class{constructor(o){this.ref=o}ref;buffer=new go;missing="";tailOnly=!1;async read(o){let r=await Et(Lt(this.ref,{format:"lines",limit:mn,...o}));return this.missing=r.headers.get("X-Rota-Log-Missing")??"",this.tailOnly=r.headers.get("X-Rota-Log-Source")==="tail",await r.json()}async toEnd(){this.buffer.reset(await this.read({tail:Ui}))}async toStart(){this.buffer.reset(await this.read({offset:0}))}async toLine({stream:o,offset:r,time:s}){let a=o==="both"?{offset:0}:{[`${o}_offset`]:Math.max(r-Gi,0),since:s??void 0};this.buffer.reset(await this.read(a))}async newer(o){if(this.tailOnly||o&&this.buffer.extent.behind>Qi)return this.toEnd();let r=Object.fromEntries(this.buffer.ranges.map(({stream:i,next:l})=>[`${i}_offset`,l])),s=this.buffer.ranges.every(({next:i,size:l})=>i<l),a=await this.read({...r,stream:s&&!o?this.buffer.endsFirst.below:void 0});if(a.streams[0]?.stream==="both")return this.toEnd();this.buffer.append(a)}async older(){let o=this.buffer.ranges.find(({stream:l})=>l===this.buffer.endsFirst.above);if(!o)return;let{stream:r,offset:s,first:a}=o,i=[];for(let l=Math.max(a,s-mn);l<s;){let c=await this.read({stream:r,offset:l,limit:s-l});if(this.tailOnly)return this.toEnd();if(i.push(c),l=Math.max(c.streams[0]?.next??s,l+1),c.lines.length===0)break}this.buffer.prepend(r,i)}};var yo=500,fs=e=>e.replace(/[\\^$.*+?()[\]{}|]/g,"\\$&");async function hs(e,o,r){let s=[],a={},i={};for(let l=!0;l;){let m=await(await Et(Lt(e,{grep:fs(o),ignore_case:"true",...a}),{signal:r})).json();if(s.push(...m.lines),s.length>yo)return{lines:s.slice(0,yo),limited:!0};l=!1;for(let{stream:d,next:u,size:p}of m.streams.filter(({stream:f})=>f!=="both"))a[`${d}_offset`]=u,l||=u<Math.min(i[d]??=p,p)}return{lines:s,limited:!1}}function gs(e,o){let r=e.replace(/\x1b\[[0-9;]*m/g,"").replace(/\r?\n$/,""),s=new RegExp(fs(o),"iu").exec(r);if(!s)return[r.slice(0,1e3),"",""];let a=s.index+s[0].length;return[s.index>60?`…${r.slice(s.index-40,s.index)}`:r.slice(0,s.index),s[0],r.slice(a,a+1e3)]}var Ki=250;function bs({attempt:{run:e,task:o,shard:r,attempt:s},text:a,running:i,zone:l,onChoose:c}){let[m,d]=L();if(le(()=>{let f=new AbortController,g=setTimeout(()=>{hs({run:e,task:o,shard:r,attempt:s},a,f.signal).then(y=>f.signal.aborted||d({text:a,found:y}),y=>f.signal.aborted||d({text:a,error:te(y).message}))},Ki);return()=>{clearTimeout(g),f.abort()}},[e,o,r,s,a,i]),m?.text!==a)return t(he,{});if(!m.found)return t(v,{tone:"bad",children:m.error});let{lines:u,limited:p}=m.found;return t("div",{class:"matches",children:[t("small",{role:"status",children:p?n(`The first {count} matching lines
前 {count} 个匹配的行`,{count:yo}):n(`Matching lines: {count}
匹配的行数：{count}`,{count:u.length})}),u.map(f=>{let[g,y,h]=gs(f.text,a);return t("button",{class:f.stream,onClick:()=>c(f),children:[t("span",{class:"stamp",children:f.time&&Ae(Date.parse(f.time),l).slice(11,19)}),t("bdi",{children:[t(qe,{text:g}),t("mark",{children:t(qe,{text:y})}),t(qe,{text:h})]})]},`${f.stream} ${f.offset}`)})]})}J(["off","已关闭"]);var Ye=18,dn=100,Xi=400;function Yi({buffer:e},{loaded:o,complete:r},s){let{behind:a}=e.extent;return s.leap??!o?s.leap??"end":s.nearTop&&e.endsFirst.above?"older":(s.following||s.nearBottom)&&(a>0||!r)?"newer":void 0}function Zi(e,o,r){let[s,a]=L({reads:0,loaded:!1,complete:!1}),i=G(!1),l=Yi(e,s,o),{running:c,following:m}=o;return le(()=>{if(!l||i.current)return;let d=async()=>{i.current=!0;let f={loaded:!0,error:void 0,...l!=="older"&&{complete:!c}};try{typeof l=="object"?await e.toLine(l):l==="newer"?await e.newer(m):await e[{start:"toStart",end:"toEnd",older:"older"}[l]](),l!=="older"&&l!=="newer"&&r()}catch(g){f={error:te(g).message}}i.current=!1,a(g=>({...g,...f,reads:g.reads+1}))},u=l==="newer"&&c&&(m||e.buffer.extent.behind===0),p=setTimeout(()=>{d()},s.error?Dt:u?Xi:0);return()=>clearTimeout(p)},[e,l,c,m,s,r]),s}var el=(e,o)=>e.stream===o.stream&&e.offset===o.offset&&e.piece===o.piece,ys=(e,o)=>e.stream===o?.stream&&e.offset===o.offset;function ws({attempt:e,job:o,running:r,title:s,actions:a}){let[i]=L(()=>new bo(e)),[l,c]=L(!0),[m,d]=L(),[u,p]=L(""),[f,g]=L(),y=G(null),h=G({rows:[],scrolled:0}),[w]=L(()=>()=>{h.current.rows=[],d(void 0)}),{rows:P,extent:B}=i.buffer,{top:Q,bottom:ce,first:ne,last:Re}=qt(y,P.length,Ye),ht=l?P.length<dn:Q<dn,me=Zi(i,{running:r,following:l,nearTop:ht,nearBottom:ce>P.length-dn,leap:m},w);!l&&P!==h.current.rows&&(h.current.scrolled=y.current?.scrollTop??0),Te(()=>{let[S,q]=[y.current,h.current];if(!S||q.rows===P&&!l)return;let ve=Math.max(Math.floor(q.scrolled/Ye),Math.min(2,q.rows.length-1)),bt=q.rows[ve],At=bt?P.findIndex(xo=>el(xo,bt)):-1,Os=Math.max(P.findIndex(xo=>ys(xo,f))-3,0)*Ye;S.scrollTop=l?S.scrollHeight:At<0?Os:q.scrolled+(At-ve)*Ye,h.current={rows:P,scrolled:S.scrollTop},S.dispatchEvent(new Event("scroll"))},[P,l,f]);let vo=({currentTarget:S})=>{let q=S.scrollHeight-S.scrollTop-S.clientHeight<Ye/2;!q&&S.scrollTop<h.current.scrolled&&c(!1),q&&S.scrollTop>h.current.scrolled&&B.behind===0&&c(!0),h.current.scrolled=S.scrollTop},gt=S=>{c(S==="end"),g(typeof S=="object"?S:void 0),d(S)},Rt=z(o),Pt=`${e.task}/${e.shard} #${e.attempt}`,ko=B.before===0&&i.buffer.ranges.some(S=>S.first>0);return t("section",{class:"card log","aria-label":n(`Log of {attempt}
{attempt} 的日志`,{attempt:Pt}),children:[t("div",{class:"card-head",children:[t("h2",{children:s}),t("div",{class:"actions",children:[t("small",{children:Tt(B.size)}),t("input",{type:"search","aria-label":n(`Search the output
搜索输出`),placeholder:n(`Search the output
搜索输出`),maxLength:200,spellcheck:!1,autocomplete:"off",value:u,onInput:S=>p(S.currentTarget.value)}),t("button",{onClick:()=>gt("start"),children:n(`Start
开头`)}),t("button",{"aria-pressed":l,onClick:()=>gt("end"),children:r?n(`Follow
跟随`):n(`End
末尾`)}),t("a",{class:"button icon-button",href:Nt(Lt(e)),download:`${e.run}-${e.task}-${e.shard}-${e.attempt}.log`,"aria-label":n(`Download
下载`),title:n(`Download
下载`),children:t(se,{name:"download"})}),a]})]}),me.error&&t(v,{tone:"bad",children:me.error}),i.missing&&t(v,{tone:"warn",children:n(`Some of the output is missing: {why}
部分输出缺失：{why}`,{why:i.missing})}),ko&&Q===0&&t(v,{tone:"info",children:n(`The beginning was dropped: the task printed more than its output_limit.
输出超过 output_limit，开头部分已丢弃。`)}),u&&t(bs,{attempt:e,text:u,running:r,zone:Rt,onChoose:gt}),t("div",{class:"lines",ref:y,tabIndex:0,role:"group","aria-label":Pt,onScroll:vo,children:[t("div",{style:{height:`${P.length*Ye}px`,paddingTop:`${ne*Ye}px`},children:P.slice(ne,Re).map(({stream:S,offset:q,piece:ve,time:bt,text:At})=>t("div",{class:S,"aria-current":ys({stream:S,offset:q},f)||void 0,children:[t("span",{class:"stamp",children:bt>0&&ve===0&&Ae(bt,Rt).slice(11,19)}),t("bdi",{children:t(qe,{text:At})})]},`${S} ${q} ${ve}`))}),!me.loaded&&!me.error&&t(he,{}),me.loaded&&P.length===0&&t(X,{children:r?n(`There is no output yet. The program may be buffering it.
尚无输出。程序可能会缓冲输出，直到积累更多内容或结束。`):n(`There is no output.
没有输出。`)})]})]})}var pn=4;function vs(e){let o=Ot("task").slice(0,pn).flatMap((r,s)=>ds(e,r,Ot("shard")[s],Ot("attempt")[s])??[]);return o.length>0?[...new Set(o)]:[cn(e)??[]].flat()}function wo(e){let o=e.length>1?e.filter(r=>r.attempt):e;return F({task:o.map(({task:r})=>r.name),shard:o.flatMap(({shard:r})=>r?String(r.shard):[]),attempt:o.flatMap(({attempt:r})=>r?String(r.number):[])})}function tl({run:e,one:o,others:r}){let{task:s,shard:a,attempt:i,name:l,state:c}=o,m=t(b,{children:[t("span",{class:"clip",children:[l," ",i&&`#${i.number}`]}),t(R,{state:c})]}),d=r.length>0&&t("a",{class:"button icon-button",href:wo(r),"aria-label":n(`Close
关闭`),title:n(`Close
关闭`),children:t(se,{name:"cross"})});if(!a||!i||!ft(o))return t($,{title:m,actions:d,children:t(X,{children:[t("p",{children:s.wait_driver?n(`This task starts no process, so it has no log.
此任务不启动进程，因此没有日志。`):n(`The task has not started, so there is no log.
尚未启动，因此没有日志。`)}),s.child_run_id&&t("p",{children:[n(`Called run
被调用的运行`)," ",t(U,{id:s.child_run_id})]}),o.why&&t(M,{text:o.why,job:C(e)})]})});let u={run:e.id,task:s.name,shard:a.shard,attempt:i.number};return t(ws,{attempt:u,job:C(e),running:!i.outcome,title:m,actions:d})}function ks({run:e,shown:o}){return t("div",{class:"logs",children:o.map(r=>t(tl,{run:e,one:r,others:o.filter(s=>s!==r)},r.key))})}function xs({progress:{percent:e,message:o}}){let r=Math.floor(e);return t("span",{title:o,children:[t("span",{class:"meter",role:"progressbar","aria-label":n(`Reported progress
任务报告的进度`),"aria-valuenow":r,children:t("span",{class:"track",style:{width:"40px",marginBottom:"1px"},children:t("span",{class:"busy",style:{width:`${e}%`}})})})," ",r,"% ",o]})}function ol({one:{attempt:e,state:o},span:r}){if(!e?.started_at)return null;let s=l=>Math.min(Math.max(Yn(l,r),0),1)*100,[a,i]=[s(N(e.started_at)),s(N(e.ended_at)||r.to)];return t("div",{class:"gantt",children:t("span",{class:Ne(o).tone,style:{left:`${a}%`,width:`${i-a}%`}})})}function nl({task:e,why:o}){let r=e.state==="waiting"?e.depends_on:void 0;return o||(r?.length?n(`after {job}
在 {job} 之后`,{job:r.slice(0,5).join(", ")+(r.length>5?", …":"")}):"")}var Ts=()=>document.querySelector(".logs")?.scrollIntoView({block:"nearest"}),un=100;function rl(e,o,r){let s=c=>[...new Set(c.flatMap(({attempt:m})=>m?.node||[]))],a=He(()=>s(e),[e]),i=a.length>un?s(e.slice(o,r+1)).slice(0,un):a,l=k(i.length>0?A("/v1/nodes",{id:[...i].sort().join()}):null,{on:["node"]});return new Map(l.data?.items.map(({id:c,name:m})=>[c,m]))}function _s({run:e,tries:o,shown:r}){let[[s,a],i]=L([0,un]),l=Ft((f,g)=>i([f,g]),[]),c=rl(o,s,a),m=He(()=>o.reduce((f,g)=>Math.min(f,N(g.attempt?.started_at)||1/0),1/0),[o]),d={from:m,to:Math.max(N(e.ended_at)||$t.value,m+1)},u=m<1/0&&t("span",{class:"gantt-axis",children:[t("span",{children:"0"}),t("span",{children:pe(d.to-m)})]}),p=[{title:n(`Task
任务`),share:22,cell:f=>t("a",{href:wo([f]),onClick:Ts,title:f.name,"aria-current":r.includes(f)||void 0,children:[f.name," ",f.attempt&&t("span",{class:"muted",children:["#",f.attempt.number]})]})},{title:n(`State
状态`),width:164,cell:({state:f})=>t(R,{state:f})},{title:n(`Node
节点`),width:100,show:"minor",cell:f=>t(Je,{names:[c.get(f.attempt?.node??"")]})},{title:n(`Timeline
时间线`),show:"minor",head:u||void 0,cell:f=>t(ol,{one:f,span:d})},{title:n(`Duration
耗时`),width:84,show:"minor",cell:({attempt:f})=>f?.outcome&&!f.ended_at?t(ue,{}):t(Se,{from:f?.started_at,to:f?.ended_at})},{title:n(`Details
详情`),cell:f=>{let g=f.attempt===f.shard?.attempt&&!f.shard?.waiting&&f.shard?.progress;if(g)return t(xs,{progress:g});let y=f.attempt===f.shard?.attempt&&f.task.child_run_id,h=nl(f);return t(b,{children:[y&&t(U,{id:y})," ",(h||!y)&&t(M,{text:h,job:C(e)})]})}},{title:n(`Show this log beside the others
并排显示此日志`),head:t(Ht,{children:n(`Show this log beside the others
并排显示此日志`)}),width:48,cell:f=>ft(f)&&!r.includes(f)&&t("a",{class:"button icon-button plain pin",onClick:Ts,href:wo([...r.slice(0,pn-1),f]),"aria-label":n(`Show this log beside the others
并排显示此日志`),title:n(`Show this log beside the others
并排显示此日志`),children:t(se,{name:"split"})})}];return t(D,{label:n(`Attempts
尝试`),tall:!0,columns:p,rows:o,onRange:l,keyOf:({key:f})=>f,isCurrent:f=>r.includes(f),empty:""})}var Cs=20;function sl({plan:e}){let o=(...r)=>{let s=e.tasks.filter(({action:a})=>r.includes(a)).map(({name:a})=>a);return s.slice(0,Cs).join(", ")+(s.length>Cs?", …":"")};return t(ae,{rows:[[n(`Kept
保留`),o("keep")],[n(`Will run
将运行`),o("continue","repeat","add")],[n(`Skipped or removed
跳过或移除`),o("skip","remove")],[n(`New workspace
新工作区`),e.new_workspace]]})}var Ss=e=>t("p",{children:n(`The run continues with version {to} instead of {from}.
此运行将使用版本 {to} 继续，而不是版本 {from}。`,{to:e.current_version??0,from:e.version})});function fn(e,o){let r=Ut(o&&!e.current_version?[]:[e]),s=e.tasks?.filter(({state:c})=>c==="succeeded")??[],a=c=>({update:o,from_tasks:[V(c,"from")].filter(Boolean)}),i=async c=>t(sl,{plan:await I("POST",de(e.id,"/retry/plan"),a(c))}),l=c=>I("POST",de(e.id,"/retry"),a(c));return{...r,verb:o?n(`Retry with the current version
用当前版本重试`):r.verb,body:t(b,{children:[o?Ss(e):r.body,s.length>0&&t(ge,{name:"from",label:n(`Also repeat a successful task and all tasks after it
同时重新运行一个已成功的任务及其下游任务`),options:[["",n(`(none)
（无）`)],...s.map(({name:c})=>[c,c])]}),t(mt,{dryRun:i})]}),targets:r.targets.map(c=>({...c,perform:l}))}}var Ls=e=>({verb:n(`Continue with the current version
用当前版本继续`),icon:"retry",body:Ss(e),targets:at(e)&&e.current_version?[Ao(e,"/update")]:[]});function Rs(e){let o=e.tasks?.filter(a=>a.failed>0)??[],r=async a=>{let i=V(a,"task"),l=o.find(({name:m})=>m===i)?.items,c=Qe(a,"shards").map(m=>{let d=/^\d+$/.test(m)?Number(m):l?.find(({name:u})=>u===m)?.shard;if(d===void 0)throw new ie(n(`Task {task} has no shard named {shard}.
任务 {task} 没有名为 {shard} 的分片。`,{task:i,shard:m}));return d});await I("POST",de(e.id,`/tasks/${encodeURIComponent(i)}/retry`),{shards:c})},s=o.some(a=>a.shards>1);return{verb:n(`Retry one task
重试单个任务`),icon:"retry",body:t(b,{children:[t("p",{children:n(`The failed shards of the task run again, followed by the tasks that depend on it.
该任务失败的分片将重新运行，随后运行其下游任务。`)}),t(ge,{name:"task",label:n(`Task
任务`),options:o.map(({name:a})=>[a,a])}),s&&t(ee,{name:"shards",label:n(`Shards
分片`),hint:n(`Numbers or names, separated by commas. Leave empty for all failed shards.
编号或名称，用逗号分隔。留空表示所有失败的分片。`)})]}),targets:o.length>0&&(e.tasks_total>1||s)?[{...Ao(e,""),perform:r}]:[]}}J(["off","已关闭"]);var hn=5;function Ps(e,o,r){let s=de(e.id,`/tasks/${encodeURIComponent(o.task)}/${r?"approve":"reject"}`);return{verb:r?n(`Approve
批准`):n(`Reject
拒绝`),icon:r?"check":"cross",dangerous:!r,body:t(b,{children:[o.wait?.message&&t("p",{children:o.wait.message}),t("label",{class:"field",children:[n(`Comment
备注`),t("input",{name:"comment",maxLength:300,autocomplete:"off"})]})]}),targets:[{name:o.task,requires:{to:"operate",namespace:e.namespace},perform:a=>I("POST",s,{comment:V(a,"comment"),attempt:o.attempt.number})}]}}var gn=e=>e.items?.find(o=>o.wait);function As({run:e}){let o=s=>s.wait?.kind==="approval",r=(e.tasks??[]).flatMap(s=>gn(s)??[]).sort((s,a)=>Number(o(a))-Number(o(s)));return r.length===0?null:t(v,{tone:"info",children:[r.slice(0,hn).map(s=>t("p",{class:"spaced wait",children:[t("strong",{children:s.task}),t(M,{text:s.waiting,job:C(e)}),s.wait?.run_id&&t(U,{id:s.wait.run_id}),o(s)&&t(b,{children:[t(O,{primary:!0,action:Ps(e,s,!0)}),t(O,{action:Ps(e,s,!1)})]})]},s.task)),r.length>hn&&n(`and {n} more
另有 {n} 项`,{n:r.length-hn})]})}function al({run:e}){let o=C(e),r=e.for??e.scheduled_at??(e.trigger==="delayed"&&e.not_before);return t(ae,{rows:[[n(`Run
运行`),t("span",{class:"mono",children:e.id})],[n(`Version
版本`),t("a",{href:ke(o,"source",{version:e.version}),children:e.version})],[n(`Trigger
触发方式`),_(e.trigger)],[e.caller?n(`Called by
调用方`):n(`Upstream run
上游运行`),e.upstream_run_id&&t(U,{id:e.upstream_run_id})],[n(`Due
计划时间`),r&&t(T,{at:r,job:o})],[n(`Time (run.time)
时间（run.time）`),e.run_time&&t(T,{at:e.run_time,job:o})],[n(`Started
开始时间`),t(T,{at:e.started_at,job:o})],[n(`Duration
耗时`),t(Se,{from:e.started_at,to:e.ended_at})],[n(`Tasks finished
已结束任务`),e.tasks_total>1&&`${E(e.tasks_done)} / ${E(e.tasks_total)}`],[n(`Workspace
工作区`),e.workspace_node&&t(Je,{names:[e.workspace_node]})],[n(`Parameters
参数`),e.params&&t(ot,{of:e.params})]]})}function il({run:e}){let o=k(de(e.id,"/why"),{on:["run"],run:e.id,every:at(e)?2e3:void 0}).data;if(!o?.cause||at(e)&&e.tasks?.some(s=>s.name===o.cause?.task&&gn(s)))return null;let r=e.state==="succeeded"&&o.cause.kind!=="slow";return t(v,{tone:Ne(e.state).tone==="good"||e.delayed_until?"info":"warn",children:t("details",{children:[t("summary",{children:t(ze,{of:r?{...e,cause:o.cause}:{failure:o.cause},job:C(e)})}),t(dt,{why:o,job:C(e)})]})})}function ll({run:e}){let o=He(()=>ms(e),[e]),r=vs(o),s=x("view")==="graph"?"graph":"attempts",a=[["attempts",n(`Attempts
尝试`)],["graph",n(`Graph
依赖图`)]],i=e.tasks_total>1&&t(Le,{label:n(`Tasks
任务`),value:s,options:a,onChange:l=>re(F({view:l}))});return t(b,{children:[t(al,{run:e}),e.late_result&&t(v,{tone:e.late_result.counted?"info":"warn",children:n(`Late result: {text}
迟到的结果：{text}`,{text:e.late_result.text})}),t(il,{run:e}),t(As,{run:e}),t($,{title:n(`Tasks
任务`),actions:i,class:"attempts",children:s==="graph"?t(co,{tasks:e.tasks?.map(Xo)??[],shape:`${e.id} ${e.version}`,linkOf:({name:l})=>F({task:l,shard:null,attempt:null})}):t(_s,{run:e,tries:o,shown:r})}),t(ks,{run:e,shown:r})]})}function cl({id:e}){let o=k(de(e,"",{no_output:!0}),s=>({on:["run"],run:s?.id,every:s&&at(s)&&!s.delayed_until?700:void 0})),r=o.data;return t(j,{title:r?n(`Run of {job}
{job} 的运行`,{job:K(C(r))}):n(`Run {id}
运行 {id}`,{id:e}),heading:r&&t(b,{children:[t(ye,{id:C(r)})," ",t("span",{class:"muted",children:"/"})," ",n(`Run
运行`)]}),fill:!0,zone:z(r&&C(r)),aside:r&&t(en,{run:r}),actions:r&&t(b,{children:[t(O,{primary:!0,action:fn(r,!1),shortcut:"r"}),t(O,{action:fn(r,!0)}),t(O,{action:Rs(r)}),t(O,{action:Ls(r)}),t(O,{action:Gt([r])})]}),children:[t(W,{of:o,children:s=>t(ll,{run:s})}),o.error?.status===404&&t("p",{children:[n(`Only the latest runs of a job are kept, and a skipped time has no run. The ledger still shows the outcome.
作业只保留最近的运行，被跳过的计划没有运行。结果仍可在台账中查看。`)," ",t("a",{href:"/ui/ledger",children:n(`Ledger
台账`)})]})]})}function ml(){yt("localStorage","signedOutAt",Date.now()),yn("sessionStorage"),yt("sessionStorage","owner","")}async function Ns(){To.leaving=!0;let e=await fetch(Nt("/logout"),{method:"POST",signal:AbortSignal.timeout(kn)}).catch(()=>null);if(!e?.headers.has("X-Rota-Node")||e.status===403)throw To.leaving=!1,new ie(e?`HTTP ${e.status}`:n(`The node is not responding.
节点无响应。`));ml(),xn(e.ok||e.status===401?"signed-out":"unconfirmed")}function dl({me:e,onClose:o}){let[r,s]=L(""),a=[[n(`Name
名称`),e.name??_(e.kind)],[n(`Role
角色`),_(e.role)],[e.isolated?n(`Limited to namespaces
仅限命名空间`):n(`Can change namespaces
可变更的命名空间`),e.namespaces?.join(", ")],[n(`Jobs run as
作业运行用户`),e.as?.join(", ")],[n(`Valid until
有效期至`),e.expires_at&&Fe(Date.parse(e.expires_at),z())]];return t(Ie,{title:n(`Account
账户`),onClose:o,children:[t("dl",{class:"account-details",children:a.map(([i,l])=>l&&t("div",{children:[t("dt",{children:i}),t("dd",{children:l})]},i))}),!e.session&&t("p",{class:"muted",children:n(`The browser sends a password with each request. Close it to sign out.
浏览器随每个请求发送密码。关闭浏览器即可退出登录。`)}),r&&t(v,{tone:"bad",children:`${n(`You are still signed in.
你仍处于登录状态。`)} ${r}`}),t("div",{class:"actions",children:[t("button",{onClick:o,children:n(`Close
关闭`)}),e.session&&t("button",{class:"primary",onClick:()=>{Ns().catch(i=>s(te(i).message))},children:n(`Sign out
退出登录`)})]})]})}function Fs({rows:e}){return t("dl",{class:"keys",children:e.map(([o,r])=>t("div",{children:[t("dt",{children:o.split(" ").map(s=>t("kbd",{children:s},s))}),t("dd",{children:r})]},o))})}function pl(){return t(Ie,{title:n(`Keyboard shortcuts
键盘快捷键`),wide:!0,onClose:()=>sr.value=null,children:[t("div",{class:"columns",children:[t(Fs,{rows:rr.map(({key:e,title:o})=>[`g ${e}`,n(o)])}),t(Fs,{rows:[["Ctrl K",n(`Go to a job, run, node or page
跳转到作业、运行、节点或页面`)],["/",n(`Filter
筛选`)],["j k",n(`Next and previous row
下一行、上一行`)],["Enter",n(`Open the row
打开该行`)],["x",n(`Select the row
选中该行`)],["r",n(`Run or retry
运行或重试`)],["+ -",n(`Zoom the timeline
缩放时间线`)],["← →",n(`Move the timeline
平移时间线`)],["Esc",n(`Close, or leave a field
关闭，或离开输入框`)],["?",n(`Show this list
本列表`)]]})]}),t("p",{children:[t("a",{href:"/ui/tables",target:"_self",children:n(`Version without JavaScript
无脚本页面`)})," · ",t("a",{href:"/ui/licenses.txt",target:"_self",children:n(`Licences
许可证`)})]})]})}export{dl as AccountDialog,ba as Apply,wa as Audit,Sa as Autoscale,Aa as Cron,Ea as Events,pl as Help,fi as Job,Si as Ledger,Ii as Node,Ei as Nodes,Bi as Pools,Zs as Receivers,cl as Run,Li as Runs,Is as Secrets,ra as Silences,Gs as Tokens};
